/* command_model: one key of a Redis server, for every oracle that judges replies.
 *
 * oracle_model.c runs each command as it ends. command_order.c searches among the orders of
 * overlapping commands, with what expiry and writes in doubt may have done between them.
 *
 *     if (model_fits(&situation, &command))
 *         model_apply(&situation, &command);
 */
#ifndef DUNLIN_HARNESS_COMMAND_MODEL_H
#define DUNLIN_HARNESS_COMMAND_MODEL_H

#include "engine/base/list.h"
#include "harness/judge/oracles/command_order.h"

/* Kinds of writes in doubt whose value nobody has seen. The last two are sums of increments. */
enum doubt {
    DOUBT_DELETE,
    DOUBT_VALUE,
    DOUBT_DATED_VALUE,
    DOUBT_LEASE, /* a SET NX with a deadline */
    DOUBT_DEADLINE,
    DOUBT_COUNTER,
    DOUBT_UP,
    DOUBT_DOWN,
    DOUBTS,
};

enum deadline_state { DATING_NONE, DATING_KNOWN, DATING_UNKNOWN };

struct key_situation {
    struct shown value;
    enum deadline_state dating;
    struct expiry_times expiry;
    uint64_t watchers; /* a bit for each client that has seen no change since its WATCH */
    uint64_t done;     /* a bit for each command under way that has had its turn */
    uint64_t used[DOUBTS];
};

/* The writes in doubt that have begun. */
struct doubts {
    uint64_t begun[DOUBTS], lapsed[DOUBTS];
    LIST_OF(int64_t) amounts;
    LIST_OF(struct ordered_command) comparisons; /* each fits one value only */
};

struct situations {
    struct key_situation *items; /* a list (list.h) */
    uint32_t count, capacity;
};

void doubts_add(struct doubts *doubts, const struct ordered_command *command);
/* The write, which has no condition, can no longer take effect. An amount stays possible. */
void doubts_lapse(struct doubts *doubts, const struct ordered_command *command,
                  struct situations *possible);
void doubts_deinit(struct doubts *doubts);

/* Whether a server in this situation gives the command's reply. */
bool model_fits(const struct key_situation *situation, const struct ordered_command *command);
void model_apply(struct key_situation *situation, const struct ordered_command *command);
/* Whether the command changes nothing, and fits the situation as it is. */
bool model_only_reads(const struct key_situation *situation, const struct ordered_command *command);
/* Appends what the command can lead to, after whatever expiry and writes in doubt it needs. */
void model_run(const struct doubts *doubts, const struct key_situation *situation,
               const struct ordered_command *command, struct situations *results);

#endif
