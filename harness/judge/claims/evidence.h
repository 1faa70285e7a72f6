/* evidence: what a node can rightly believe of a partition, by the sessions that it has completed.
 *
 * Every argument of docs/internals/evidence.md rests on one moment: the beginning of the oldest of
 * the node's latest sessions with the other replicas. The node has all that those replicas held
 * then.
 *
 *     with n2   ------[======]---------[=====]------->
 *     with n3   -------------[=====]-------------[===>       not complete
 *                            ^ compared since
 *
 * So "I know all writes up to T" needs promises of T before that moment, and "I am in sync" needs
 * the node's last loss before it. No key has to refute the belief. A partition is judged by the
 * replicas of its first key.
 *
 *     evidence_note_session(claims, node, peer, partition);
 *     if (evidence_roles(claims, node, partition, &roles))
 *         since = evidence_oldest_session(claims, node, partition, roles.was).begun;
 */
#ifndef DUNLIN_HARNESS_EVIDENCE_H
#define DUNLIN_HARNESS_EVIDENCE_H

#include "harness/judge/claims/claims.h"

struct roles;

/* A number that only rises, with the time of each rise. The zero value has always been 0. */
struct rises {
    struct rise {
        uint64_t at, value;
    } *items; /* a list (list.h) */
    uint32_t count, capacity;
};

struct completed_session {
    uint32_t peer;
    uint64_t begun;
    uint64_t gave; /* when the latest session began in which the node took nothing */
};

struct partition_evidence {
    LIST_OF(struct completed_session) sessions; /* the latest with each peer */
    uint64_t damaged_at;                        /* as the store of this process has reported */
    uint64_t repaired; /* the store's sequence when the partition was first in sync again */
    /* The latest time ever proved by the node's sessions, or adopted from a peer's: */
    struct timestamp proved;
    uint64_t proved_since;
    struct timestamp may_know; /* the part of `proved` that damage has not invalidated since */
};

/* The evidence that is lost when a process ends. */
struct process_evidence {
    /* The greatest promise stored; the last known time told. */
    struct timestamp promise, known_told;
    bool knows_more;             /* the node's known time has advanced in this step */
    struct timestamp newly_told; /* the known time of all partitions, if told in this step */
    uint32_t last_peer;          /* the peer of the last complete session */
    uint64_t ready_map;          /* the map for which the node has reported that it is ready */
    /* Store sequences: of `promise` until it is synced, and of the last write. Then the last write
     * when a session ended, when a partition was streamed, and at each enum learning. */
    uint64_t promised, stored, compared, streamed, learned[LEARNING_BY_ADOPTION];
};

struct evidence {
    struct partition_evidence *partitions; /* null: there is none yet */
    struct rises promises_synced, promises_told;
    struct rises clearances; /* each value is its own time */
    /* The maxima over all of the node's processes: */
    struct timestamp known_told;
    uint64_t ready_map;
    struct process_evidence process;
};

void rises_note(struct rises *rises, uint64_t at, uint64_t value);
uint64_t rises_by(const struct rises *rises, uint64_t at);

void evidence_deinit(struct evidence *evidence, uint32_t partition_count);
struct partition_evidence *evidence_of(struct claims *claims, uint32_t node, uint32_t partition);
void evidence_note_start(struct claims *claims, uint32_t node);
void evidence_note_damage(struct claims *claims, uint32_t node, uint32_t partition);
void evidence_note_session(struct claims *claims, uint32_t node, uint32_t peer, uint32_t partition);
void evidence_note_giving(struct claims *claims, uint32_t node, uint32_t peer, uint32_t partition);
/* Whether the node has had a session of either kind with each of the `replicas` since that time. */
bool evidence_has_given(struct claims *claims, uint32_t node, uint32_t partition,
                        struct node_set replicas, uint64_t since);

/* False when the node is no replica of the partition's first key, or does not serve. */
bool evidence_roles(const struct claims *claims, uint32_t node, uint32_t partition,
                    struct roles *roles);
/* When this process took the map of that version, or a later one. */
uint64_t evidence_adopted_at(const struct claims *claims, uint32_t node, uint64_t version);
/* Of the `replicas` that the node relies on, the one whose last session is the oldest. `begun` is 0
 * if there has been no session, and now if the node needs nobody. */
struct completed_session evidence_oldest_session(struct claims *claims, uint32_t node,
                                                 uint32_t partition, struct node_set replicas);
/* When the node lost data of the partition, if it can know that and has not compared since; else 0.
 * A later change of the map also gives 0, because the partition may then have other replicas. */
uint64_t evidence_open_loss(struct claims *claims, uint32_t node, uint32_t partition,
                            const struct roles *roles);

/* --- evidence_time.c */

void evidence_note_promise_record(struct claims *claims, uint32_t node, struct bytes value,
                                  uint64_t sequence);
void evidence_note_sync(struct claims *claims, uint32_t node, uint64_t durable);
void evidence_note_known(struct claims *claims, uint32_t node, uint32_t partition,
                         enum learning learning);
void evidence_check_told(struct claims *claims, uint32_t node, const struct member_horizon *told);

#endif
