/* command_stats: calls, latency and errors of each command, and the slow log.
 *
 *     parsed --> waits, runs --> its reply is next in line --> the step ends
 *     '-------------------------- latency --------------------------------'
 *
 * Time stands still during a step, so a command that is answered at once would take no time,
 * however much work it is. Answered commands therefore wait in a list until the next event says
 * when their step ended.
 *
 * A command gets its counters at its first use, so a node that is created costs nothing here.
 */
#ifndef DUNLIN_NODE_COMMAND_STATS_H
#define DUNLIN_NODE_COMMAND_STATS_H

#include "engine/node/client/session/latency_histogram.h"
#include "engine/node/client/session/reply_queue.h"
#include "engine/node/client/session/slowlog.h"

enum {
    COMMAND_STATS_ANSWERED_MAX = 1024, /* more in one step count up to the step's beginning */
    ERROR_KIND_MAX = 15,
};

/* Error replies with the same first word. Those of scripts count as SCRIPT. An older owner does
 * not tell which they are, so odd words, and new ones beyond a bound, count as OTHER. */
struct error_count {
    char kind[ERROR_KIND_MAX + 1];
    uint64_t count;
};

struct error_counts {
    struct error_count *items;
    uint32_t count, capacity;
};

struct command_stat {
    /* Errors before the command ran, and errors of the command itself. */
    uint64_t rejected, failed;
    struct error_counts errors;
    struct latency_histogram latency; /* of the calls that ran */
};

/* How often a command has asked for what Dunlin lacks. */
struct lack_stat {
    uint64_t count;
    struct instant quiet_until; /* the log has named it lately */
};

struct command_row {
    const struct command *command; /* null: not used yet, or the row of all others */
    struct command_stat *stat;     /* null: not used yet, or not offered */
    struct lack_stat lack;
};

struct answered_command {
    const struct session *session;
    const struct command *command;
    struct instant parsed_at;
    struct buffer excerpt;
};

/* The zero value has counted nothing. */
struct command_stats {
    LIST_OF(struct command_row) rows; /* by the command's place */
    struct command_row other;         /* unknown commands; its `stat` has the refused ones, too */
    struct error_counts errors;       /* of all commands */
    /* The first `answered_count` wait; the others keep their buffers for later ones. */
    LIST_OF(struct answered_command) answered;
    uint32_t answered_count;
    uint64_t hits, misses; /* of keys that reading commands have looked up */
    struct slowlog slowlog;
};

void command_stats_deinit(struct command_stats *stats);
/* `reply` is the slot's, and begins with '-'. */
void command_stats_count_error(struct command_stats *stats, const struct reply_slot *slot,
                               struct bytes reply);
/* `command` may be null. */
struct lack_stat *command_stats_lack(struct command_stats *stats, const struct command *command);
/* The client no longer waits for this slot's command. Settle before the session is destroyed. */
void command_stats_answered(struct session *session, struct reply_slot *slot);
/* A command of a transaction has this reply. It has taken as long as its EXEC. */
void command_stats_count_queued(struct session *session, const struct command *command,
                                const struct reply_slot *slot, struct bytes reply);
/* Counts the answered commands as having ended then. */
void command_stats_settle(struct command_stats *stats, struct instant ended);
/* In the order of the table, then `other`, then null. */
const struct command_row *command_stats_at(const struct command_stats *stats, uint32_t index);

#endif
