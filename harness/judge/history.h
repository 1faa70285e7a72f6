/* history: what the harness itself knows of a run: every write, what its client had seen, and how
 * it ended.
 *
 *     put #12 to key 7, had seen {#3, #9}, begun 1.20 s, acknowledged 1.21 s
 *
 * Nothing here comes from the engine's clocks. A write supersedes what its client had seen, and
 * what those superseded; a blind write (SET, DEL) supersedes whatever came before it. Which of two
 * came first is known from their clients: one began when the other had ended (history_came_before).
 * The oracles (oracle_*.c) are questions to this record.
 *
 * An increment or a change of a deadline has a record like a write's, but makes no value. So it is
 * in a chain of its own, from `last_update`. A value that has expired by some node's clock joins
 * the chain of deletes, as if its writer had deleted it (history_updates.c).
 *
 * A write that names a time of day deletes its key if its node's clock has reached that time when
 * it reads the command. Where that is possible the write is in doubt whatever its reply, and so is
 * a DEL that stands beside it (history_note_clock).
 *
 *     uint32_t id = history_begin_write(history, &write, &seen, now);
 *     history_end_write(history, id, WRITE_ACKNOWLEDGED, now);
 *     struct read_record read;
 *     history_begin_read(history, &read, &(struct read_request){.client = 1, .key = 7}, now);
 *     history_end_read(history, &read, &ids, now);
 *     if (history->verdict.failed) -> history->verdict.sentence
 */
#ifndef DUNLIN_HARNESS_HISTORY_H
#define DUNLIN_HARNESS_HISTORY_H

#include "engine/base/list.h"
#include "harness/base/histogram.h"
#include "harness/judge/record/id_set.h"
#include "harness/judge/record/operation_log.h"
#include "harness/judge/record/signature.h"
#include "harness/judge/truth/truth.h"
#include "harness/scenario/scenario.h"
#include "harness/tables/excuses.h"
#include "harness/tables/figures.h"
#include "sim/world.h"

enum { FRONTIER_MAX = 8, HISTORY_SESSIONS = 1 << 14 };
/* Stands behind the last of a key's owners. All its bits are set. */
enum { NO_OWNER = UINT16_MAX };

enum write_outcome {
    WRITE_UNDER_WAY,
    WRITE_ACKNOWLEDGED,
    WRITE_IN_DOUBT,    /* some replica may have it, or may get it later */
    WRITE_NOT_WRITTEN, /* refused, unavailable, busy: it must never be seen */
};

/* `completed` stays UINT64_MAX unless the write was acknowledged. */
struct write_record {
    uint64_t begun, completed;
    /* When its client was answered, or its node heard that the client had given up; UINT64_MAX:
     * neither has happened yet. */
    uint64_t ended;
    uint64_t visible; /* when it was first seen in a reply; UINT64_MAX never */
    /* When its client got the context that came with the write; 0: none came. Such a context covers
     * all that was superseded by then, also by writes that no reply has shown. */
    uint64_t context_at;
    uint64_t lost_at;      /* when its last copy went, unless it has come back; see lost_writes.h */
    uint64_t stamp;        /* the timestamp of its value; 0: not known */
    uint64_t dated;        /* the latest timestamp of a version that it may have made; 0: none */
    struct span hidden;    /* in which it counted as expired; see lapses.c */
    struct span gone;      /* in which no node had it, or what superseded it; see `was_gone` */
    struct shown expected; /* by IFEQ */
    /* Its entries in the ledger, the newest first. */
    const struct arrival *last_arrival;
    struct lost_copy *last_loss;
    int64_t amount;        /* that it adds */
    uint64_t ttl;          /* milliseconds; 0: it sets no deadline, or removes it */
    uint64_t deadline;     /* that its client has made of the ttl; 0: its node does that */
    uint32_t as_delete;    /* the DEL that it is, if its node found that deadline passed; 0: none */
    uint32_t key;
    uint32_t seen_from; /* into history->seen */
    uint32_t previous;  /* the key's write before this one; 0 none */
    uint32_t previous_delete;
    uint32_t previous_open_delete; /* the same among those that may be under way or in doubt */
    uint32_t builds_on; /* the value that its client had last read or written; 0: none */
    uint32_t mark;      /* of the last search that looked at it */
    uint16_t client;
    uint16_t seen_count;
    uint16_t node; /* the one that its client spoke to */
    uint8_t outcome;
    uint8_t action;              /* enum client_action */
    uint8_t ttl_form, expire_if; /* their enums */
    uint8_t copies;              /* how many replicas an acknowledgement stands for */
    uint8_t durable_copies;      /* how many of them must have it on disk */
    uint8_t owners; /* of the key, when only they may acknowledge; 0: others may stand in */
    bool deletes, blind;
    bool is_rewritten;    /* by a script that set its deadline: a context may lack that write */
    uint64_t rewritten_from, rewritten_at; /* when that first happened, and last; 0: never */
    bool is_repeated;     /* a context that has seen it may not cover its second copy */
    bool adrift;          /* its client gave up, and the node has not heard of it yet */
    bool is_update;       /* an owner reads first, and then draws the timestamp */
    bool has_expired;     /* by some node's clock; see lapses.c */
    /* A node with an old floor has minted it below the true floor. Intact replicas may discard it
     * as deleted, with all that it has superseded (docs/internals/tombstones.md). */
    bool is_below_floor;
    bool is_astray;       /* a node that has lost the cluster map took it for former replicas */
    bool was_gone;        /* faults have taken its last copy at some time */
    bool met_fallback;    /* a hint of its key was stored before its acknowledgement */
    bool is_declined;     /* it was answered, and its condition did not hold: WRITE_NOT_WRITTEN */
    bool met_text;        /* its increment was declined */
    bool leaves_deadline; /* as its answer says */
    bool is_of_flush;     /* so no reply tells whether it has found the key */
    uint64_t spares_from; /* of that: walk_spares_from() */
    bool has_found;       /* its DEL was answered with the count 1 */
    bool is_uncounted;    /* its DEL got an error that says that the key is deleted */
    bool was_undisturbed; /* a DEL that all of its key's replicas could answer */
    bool is_stored;       /* the run began with it, and no client has sent it */
    bool is_lost;         /* it counts among `writes_lost` */
};

/* A reply to a write that is no failure. */
struct write_answer {
    bool is_declined;
    bool leaves_deadline; /* the condition of the EXPIRE in a transaction did not hold */
    bool tells;           /* what the key holds: after an increment, or before another write */
    struct shown shown;
};

struct write_request {
    uint64_t context_at, ttl, deadline;
    int64_t amount;
    struct shown expected;
    enum ttl_form ttl_form;
    enum expire_if expire_if;
    enum client_action action; /* may be left out for SET, DEL, DSET and DDEL */
    uint32_t client, key;
    bool deletes, blind;
    uint8_t copies, durable_copies, owners;
    uint16_t node;
};

struct read_request {
    uint32_t client, key;
    uint32_t node;   /* the one that is asked */
    uint8_t unasked; /* owners that may be missing from its answer: n - r */
    bool one_winner; /* GET: other siblings do not show */
    bool asks_ttl, watches;
    bool is_update; /* GETEX: it is logged as a write, and no quorum is promised for its reply */
    enum ttl_form ttl_form;
};

/* The key's acknowledged writes that no other acknowledged write supersedes, as far as the harness
 * can tell. */
struct key_record {
    uint64_t revived_at; /* when a value last ceased to count as expired (lapses.c) */
    uint32_t last_write, last_delete, last_open_delete, last_update;
    uint32_t stored_write;                 /* 0: the key began empty, or nobody has used it */
    uint64_t hinted_at, fallback_asked_at; /* when a hint was last stored, or read; 0: never */
    uint64_t queried_at;                   /* when a strict write or a DEL last had a quorum */
    uint64_t below_floor_at;               /* when something was last minted there; 0: never */
    /* By the clients' clock alone (real_time.h). */
    uint32_t newest_plain, deletes_under_way;
    uint64_t deleted_by, expires_from, expires_by;
    uint32_t final_write; /* the only value that its owners hold at the end; 0: none */
    uint32_t write_count;
    uint32_t frontier_count;
    uint32_t frontier[FRONTIER_MAX];
    bool has_blind_write;
    bool has_updates; /* or deadlines */
    bool has_ballots; /* its keyspace is linearizable at some time of the run */
    uint8_t spelling; /* enum spelling, of its clients' commands */
};

/* Whether the write may yet take effect. */
static inline bool write_is_open(const struct write_record *write) {
    return write->outcome == WRITE_UNDER_WAY || write->outcome == WRITE_IN_DOUBT;
}

static inline bool key_is_collection(const struct key_record *key) {
    return key->spelling > SPELLING_SCRIPTS;
}

/* Whether an increment or a change of a deadline may take a ballot. The round may then store the
 * key's value anew, and stores only the net effect of its commands. */
static inline bool key_is_rewritten(const struct key_record *key) {
    return key->has_ballots || key->spelling != SPELLING_COMMANDS;
}

/* What one client last did to one key; a direct-mapped table, so an entry may have made room for
 * another. */
struct session_record {
    uint32_t client_and_one, key;
    uint32_t last_write;
    uint32_t read_count;
    uint32_t reads[4];
};

struct read_record {
    uint64_t begun;
    uint32_t client, key;
    uint32_t frontier_count;
    uint32_t frontier[FRONTIER_MAX];
    uint32_t own_write, newest_plain;
    struct shown shown; /* its client sets this before history_end_read() */
    uint32_t read_count;
    uint32_t reads[4];
    uint32_t node; /* this and what follows: as in the request */
    uint8_t unasked;
    bool one_winner, is_update;
    enum ttl_form ttl_form;
};

/* Versions of the cluster's map; 0: none. */
struct membership_record {
    uint64_t left;   /* the first by which the node is removed */
    uint64_t gone;   /* the first that does not have it any more, not even as one that leaves */
    uint64_t stayed; /* the last by which it is a member that stays */
    bool has_rival;  /* The node stays by another map that has the version of `left`. */
};

/* A client that gave a write up, and whose node has not heard of it yet. */
struct departure_record {
    struct link_id link; /* as the node calls it */
    uint32_t node, write;
};

struct given_settings {
    const struct scenario_cluster *cluster;
    uint64_t at;
};

struct verdict {
    bool failed;
    struct violation violation;
    char sentence[512];
    struct signature signature;
};

struct applications;
struct figure_witnesses;
struct ledger;
struct counters;
struct replica_samples;
struct request_log;
struct updates;

struct history {
    const struct scenario *scenario;
    struct truth truth;
    struct ledger *ledger;             /* what became of the writes in the stores */
    struct replica_samples *samples;   /* borrowed; null: nobody looks into replicas */
    struct operation_log *log;         /* null: nobody wants it; see history_keep_log() */
    struct request_log *requests;      /* borrowed: request_log.h */
    struct updates *updates;           /* oracle_updates.h; null: the scenario has none */
    struct counters *counters;         /* oracle_counters.h */
    struct applications *applications; /* applications.h */
    struct figure_witnesses *figure_witnesses;
    struct write_record *writes;       /* [0] is not a write */
    uint32_t write_count, write_capacity;
    uint32_t *seen;
    uint32_t seen_count, seen_capacity;
    struct key_record *keys;
    uint32_t key_count;
    uint32_t walked_databases; /* a bit for each in which a client has begun a walk */
    struct session_record *sessions;
    uint32_t mark;
    uint32_t *stack;
    uint32_t stack_capacity;
    struct departure_record *departures;
    uint32_t departure_count, departure_capacity;
    /* When each disk last refused writes; UINT64_MAX: it does so now. */
    uint64_t refused_until[SCENARIO_NODES_MAX];
    /* The scenario's own, and those that faults have given to the cluster so far. */
    LIST_OF(struct given_settings) given;
    uint32_t faults_active;
    const char *obstacle; /* the first of obstacles.h that the run has met; null: none */
    uint64_t slack;       /* nanoseconds that slow links, disks and steps add to a request */
    /* When each node last lost its power, and with it its connections; 0: never. */
    uint64_t power_lost_at[SCENARIO_NODES_MAX];
    struct instant serves_since[SCENARIO_NODES_MAX]; /* INSTANT_NEVER: it starts or stops */
    struct node_set nodes_opened;                    /* that have taken clients at some time */
    struct node_set nodes_removed;                   /* that are members by no map any more */
    struct node_set strangers; /* nodes that are no members when the run is judged */
    struct membership_record members[SCENARIO_NODES_MAX];
    uint64_t newest_map;       /* the newest version that any node has gone by */
    uint32_t serving_machines; /* by that map; before the first one, those of the founders */
    const uint16_t *owners;    /* borrowed: [key][NODE_REPLICAS_MAX]; null: not known */
    struct verdict verdict;
    struct verdict lesser;          /* a finding of liveness or cost, after which the run goes on */
    bool goes_on;                   /* Without this, such a finding is the verdict at once. */
    uint64_t excuses[EXCUSE_COUNT]; /* how often each has been used */
    /* For the oracles that count them here (run_samples.c): how often each had something to judge,
     * and what it could not judge. */
    uint64_t judged[ORACLE_COUNT];
    const char *unjudged[ORACLE_COUNT];
    uint64_t figures[FIGURE_COUNT];
    uint64_t group_reads[SCENARIO_GROUPS_MAX]; /* that were examined for staleness */
    uint64_t group_figures[SCENARIO_GROUPS_MAX][FIGURE_GROUP_COUNT];
    /* Of single attempts. */
    struct histogram read_latency[SCENARIO_GROUPS_MAX], write_latency[SCENARIO_GROUPS_MAX];
    /* Each further connection of a pool is a client of its own in reads and writes, numbered
     * behind those of the scenario. Its owner is one of those. */
    uint8_t client_group[SCENARIO_CONNECTIONS_MAX], client_owner[SCENARIO_CONNECTIONS_MAX];
    uint32_t connection_count;
    uint32_t stored_keys[SCENARIO_GROUPS_MAX]; /* so many of each group's keys began with a value */
    uint32_t
        group_key_first[SCENARIO_GROUPS_MAX]; /* groups with the same prefix share their keys */
};

struct history *history_create(const struct scenario *scenario);
void history_destroy(struct history *history);
/* Returns its number. There must be fewer than SCENARIO_CONNECTIONS_MAX. */
uint32_t history_add_connection(struct history *history, uint32_t owner);
/* Writes down every operation from now on. Before the first one. */
void history_keep_log(struct history *history);

/* The command that the client sent, such as GET, DSET or SET NX. */
const char *history_command(const struct history *history,
                            const struct logged_operation *operation);
/* "INCRBY +12", "SET NX for 900 ms"; nothing for a SET, DEL, DSET or DDEL without a ttl. */
void history_append_terms(const struct history *history, uint32_t id, struct buffer *to);
/* Appends the key's name, which is the prefix of its group and a number. Returns its database. */
uint8_t history_key_name(const struct history *history, uint32_t key, struct buffer *to);
uint8_t history_key_database(const struct history *history, uint32_t key);
/* As nodes know it: full_key.h. */
void history_full_key(const struct history *history, uint32_t key, struct buffer *to);
/* For people: "k7", or "k7@3" in database 3. */
void history_key_text(const struct history *history, uint32_t key, struct buffer *to);

struct named history_find_name(const struct history *history, struct key_name key);
static inline struct named history_find_key(const struct history *history, struct bytes full_key) {
    return history_find_name(history, full_key_split(full_key));
}

static inline bool history_was_written(const struct history *history, uint32_t key) {
    return history->keys[key].last_write != 0 || history->keys[key].last_update != 0;
}

/* The group that has given the key its first value; null: it began empty. */
const struct client_group *history_storer_of(const struct history *history, uint32_t key);
/* Whether the key began with a value, and the checker has had no cause to follow it yet. */
static inline bool history_is_untouched(const struct history *history, uint32_t key) {
    return history->keys[key].stored_write == 0 && history_storer_of(history, key) != NULL;
}
/* Ends that: the value becomes a write that was acknowledged `at` that time. */
void history_add_stored(struct history *history, const struct write_request *request,
                        struct instant at, struct instant now);
/* The write for the id in a value. */
uint32_t history_write_of(const struct history *history, uint32_t id);
/* written_value_decode(), and then that. */
MUST_USE bool history_decode(const struct history *history, struct bytes value, uint32_t key,
                             uint32_t *id);

/* Returns the write's id, from 1. */
uint32_t history_begin_write(struct history *history, const struct write_request *request,
                             const struct id_set *seen, struct instant now);
void history_end_write(struct history *history, uint32_t id, enum write_outcome outcome,
                       struct instant now);
/* In place of history_end_write(), where the reply says more than that it was done. */
void history_answer_write(struct history *history, uint32_t id, const struct write_answer *answer,
                          struct instant now);
/* Before the node takes a step in which its wall clock shows this. */
void history_note_clock(struct history *history, uint32_t node, struct wall_time wall,
                        struct instant now);
void history_begin_read(const struct history *history, struct read_record *read,
                        const struct read_request *request, struct instant now);
/* `ids` are the values of the reply. */
void history_end_read(struct history *history, const struct read_record *read,
                      const struct id_set *ids, struct instant now);
/* For a read with `is_update`, after its write was answered with `read->shown`. */
void history_end_read_of_update(struct history *history, const struct read_record *read,
                                struct instant now);
void history_read_failed(struct history *history, const struct read_record *read,
                         struct instant now);
/* The answer gives no values: it only says that there are siblings, or is no reply to a read. */
void history_end_read_unseen(struct history *history, const struct read_record *read,
                             struct instant now);
/* `ttl` is the reply to PTTL or one of its kin. */
void history_end_ttl_read(struct history *history, const struct read_record *read, int64_t ttl,
                          struct instant now);
/* For the client's operation that has just ended. */
void history_note_shown(struct history *history, uint32_t client, const struct shown *shown);
/* A value came back that no write to this key made. */
void history_saw_phantom(struct history *history, uint32_t key, struct bytes value,
                         struct instant now);
/* Checks ids from any source against what was written; false (and a verdict) when no write has one
 * of them. */
bool history_admit(struct history *history, uint32_t key, const struct id_set *ids,
                   struct instant now);

/* The client of a write in doubt has closed its link. Until the node hears of it the write is
 * adrift: the node may still give it a later timestamp, as it does for a client that waits. */
void history_note_departure(struct history *history, uint32_t id, uint32_t node,
                            struct link_id link);
/* The node has heard that this link is closed. */
void history_note_link_closed(struct history *history, uint32_t node, struct link_id link,
                              struct instant now);
/* The node wakes from a pause. After a long one it refuses the writes that it finds in its sockets.
 * So a write whose client has left by then ended when the client gave up. */
void history_note_woken(struct history *history, const struct world *world, uint32_t node,
                        struct duration paused_for);
/* The node's process has ended, and with it every operation that it had under way. */
void history_note_node_ended(struct history *history, uint32_t node, struct instant now);

/* True when `later` was issued by a client that had seen `earlier`, directly or through others. */
bool history_saw(struct history *history, uint32_t later, uint32_t earlier);
/* True when `earlier` must not be read beside or after `later`, whose client had seen it. */
bool history_supersedes(struct history *history, uint32_t later, uint32_t earlier);
/* The same, or `deletion` is blind and came after `value`. */
bool history_removes(struct history *history, uint32_t deletion, uint32_t value);
/* Whether `later` got its context while `earlier` counted as expired, which it does no more. */
bool history_hid_from(const struct history *history, uint32_t later, uint32_t earlier);
/* True when `later` may have superseded `earlier`: it saw it, it was hidden from it, or a blind
 * write in between may have met it. */
bool history_may_cover(struct history *history, uint32_t later, uint32_t earlier);
/* True when the write is one of `ids`, or one of `ids` or a delete begun before `now` may have
 * superseded it. */
bool history_is_covered(struct history *history, uint32_t id, const struct id_set *ids,
                        struct instant now);
/* True when `earlier` had certainly ended before `later` was begun. Then `later` must win: the
 * second of two blind writes stands, whichever node carries them out and however late. */
bool history_came_before(const struct history *history, uint32_t earlier, uint32_t later);
/* By how many nanoseconds a ballot may lie ahead of the clocks. A restart puts it there, and each
 * further one may add to that (docs/internals/consensus.md, "Promises"). */
uint64_t history_ballot_lead(const struct history *history);
/* Writes that were begun after this come after the plain write, whatever any clock has said. */
uint64_t history_reach(const struct history *history, uint32_t id);
/* When the write's value has got its last timestamp. A script that sets the deadline of a text is a
 * conditional write, and stores the value again. A strict SET is never repeated, so it can lose to
 * that (`atomicity: best_effort`). */
uint64_t history_dated_by(const struct history *history, const struct write_record *write);
/* A tombstone does not say which client's delete it is. When it is first seen, that delete is under
 * way or in doubt; where several are, it is the one that was given to this node. 0: not known. */
uint32_t history_guess_delete(const struct history *history, uint32_t key, uint32_t host);
/* When a write was visible to every reader. */
uint64_t history_effective_end(const struct history *history, uint32_t id);

static inline bool history_demands(const struct history *history, enum oracle oracle) {
    return expectations_demand(&history->scenario->expect, oracle);
}
/* The first of them that the file demands, or else ORACLE_COUNT, which also ends the list. */
enum oracle history_first_demanded(const struct history *history, const enum oracle *oracles);
#define DEMANDED(history, ...)                                                                     \
    history_first_demanded(history, (const enum oracle[]){__VA_ARGS__, ORACLE_COUNT})

/* Records the first violation of an oracle that the scenario checks; none of ORACLE_COUNT. */
__attribute__((format(printf, 3, 4))) void
history_fail(struct history *history, const struct violation *violation, const char *format, ...);
void history_count(struct history *history, uint32_t client, enum figure figure, uint64_t more);
/* For a figure that is a maximum. */
void history_raise(struct history *history, uint32_t client, enum figure figure, uint64_t value);
/* At the end of a run: a lesser finding becomes the verdict, unless a worse one has come since. */
void history_settle_verdict(struct history *history);
/* An oracle lets something pass if `applies`, which is counted and returned. */
static inline bool history_excuses(struct history *history, enum excuse excuse, bool applies) {
    history->excuses[excuse] += applies;
    return applies;
}

#endif
