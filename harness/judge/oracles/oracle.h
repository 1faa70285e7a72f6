/* oracle: what must hold, asked of the harness's own history and never of the engine's clocks.
 *
 *     oracle_reads.c      each reply: phantoms, false concurrency, regular reads, sessions, age
 *     oracle_end.c        after convergence: lost writes, lost concurrency, deletes that came back
 *     oracle_replicas.c   what single replicas hold: agreement of all owners, and that none forgets
 *     oracle_repair.h     missing copies are restored in time
 *     oracle_placement.c  where the copies of a key lie
 *     oracle_members.c    who is a member
 *     oracle_availability.c   each failure: whether the request had its quorum within reach
 *     oracle_linearizability.c   after the run: whether there is an order that explains all of it
 *     oracle_updates.h    expiry, counters, conditional writes and transactions
 *
 * Each question that a scenario checks ends in history_fail(), the first of which is the run's
 * verdict; each measurement ends in a figure.
 */
#ifndef DUNLIN_HARNESS_ORACLE_H
#define DUNLIN_HARNESS_ORACLE_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/history.h"

void oracle_check_read(struct history *history, const struct read_record *read,
                       const struct id_set *ids, struct instant now);

/* Which oracle a loss with an excuse fails: its own if the file demands that, else `durability`. */
static inline enum oracle oracle_of_losses(const struct history *history, enum oracle own) {
    return history_demands(history, own) ? own : ORACLE_DURABILITY;
}

/* What the owners of one key hold at the end. Where they agree, both sets are the same. */
struct key_end {
    struct id_set somewhere;  /* what at least one owner holds */
    struct id_set everywhere; /* what each of them holds */
    bool has_counter;         /* each holds one that an increment has founded */
    int64_t sum;              /* of those counters, if the owners agree */
};

void oracle_check_end(struct history *history, uint32_t key, const struct key_end *end,
                      struct instant now);

/* The same questions about the values that a backup has of a key, for the writes and deletes that
 * were acknowledged before it began. */
void oracle_check_backup(struct history *history, uint32_t key, const struct id_set *live,
                         struct instant began, struct instant now);

enum request_end {
    REQUEST_END_SUCCESS,
    REQUEST_END_ERROR,
    REQUEST_END_SILENCE, /* its connection closed, or the client gave up */
    REQUEST_END_NO_CONNECTION,
};

/* One attempt. */
struct ended_request {
    uint64_t begun, connected;
    uint32_t client, key, node;
    uint32_t write; /* 0: it reads */
    bool writes, is_update, is_conditional;
    enum request_end end;
    bool is_given_up; /* by the client */
    struct bytes why; /* it has failed */
};

void oracle_check_request(struct history *history, const struct ended_request *request,
                          struct instant now);
/* A node that was asked to stop at `asked` has ended, or still runs. */
void oracle_check_stop(struct history *history, uint32_t node, struct instant asked, bool ended,
                       struct instant now);

/* Of all operations in the history's log. */
void oracle_check_linearizability(struct history *history, struct instant now);

/* The nodes that hold a key. The keyspaces of `cluster`, which are those in force now, say how many
 * copies there are to be, and where. */
void oracle_check_placement(struct history *history, uint32_t key, const uint16_t *owners,
                            uint32_t owner_count, const struct scenario_cluster *cluster,
                            struct instant now);

struct stored_value {
    uint32_t node;
    struct bytes key; /* a full key */
    const char *what; /* "a hint" */
    /* By the node's map. Both name data centres. */
    const struct keyspace_config *before, *after;
};
/* The node's data centre must be among these, or the key's keyspace must have allowed it earlier in
 * the run: the node may be handing the key over. */
void oracle_check_residency(struct history *history, const struct stored_value *stored,
                            struct instant now);

/* Before the check of a map that was forced, or follows a loss on all disks. `known` is the newest
 * version that the remaining members had: later ones are lost, and bind nobody
 * (docs/internals/map.md). */
void oracle_note_forced_map(struct history *history, uint64_t known);
/* A map of the cluster that some node goes by. */
void oracle_check_map(struct history *history, const struct cluster_map *map, struct instant now);

/* --- replicas --------------------------------------------------------------------------------- */

/* One replica's answer about one key (DLOCAL). */
struct replica_state {
    uint64_t digest; /* equal for replicas that hold the same writes and updates */
    uint32_t tombstones;
    bool has_counter; /* that an increment has founded: no write made it, so it has no id */
    int64_t sum;      /* of such counters */
    struct id_set live;
};

struct replica_samples;

struct replica_samples *replica_samples_create(uint32_t node_count, uint32_t key_count);
void replica_samples_destroy(struct replica_samples *samples);
/* The node's disk or process has lost something. So it need no longer hold what it held before. */
void replica_samples_forget(struct replica_samples *samples, uint32_t node, struct instant now);
/* The node has found damage, which its cache may have hidden until now. What it gets back from its
 * peers may be older. A node that is alone must refuse a lost key until that is written again. */
void replica_samples_note_damage(struct replica_samples *samples, uint32_t node, bool is_alone,
                                 struct instant now);
/* A read says that the key is not there. This is wrong when so many of its owners were seen to hold
 * a value, which no client has deleted and they have not lost since, that the read must have asked
 * one of them. */
void oracle_check_absence(struct history *history, const struct read_record *read,
                          struct instant now);
/* Compares the answer with what the same replica held before, and keeps it for the next time.
 * `asked` is when the question went out: an answer to a question from before a loss, or from before
 * the last answer, proves nothing. */
void oracle_check_sample(struct history *history, struct replica_samples *samples, uint32_t node,
                         uint32_t key, const struct replica_state *state, struct instant asked,
                         struct instant now);

#endif
