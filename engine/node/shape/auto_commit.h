/* auto_commit: with `auto_commit_after`, the cluster commits a plan that has only joins.
 *
 *     joining node --DMAP JOINING, every second--> any member
 *     first member --PLAN_CHECK, once the map has been the same for long enough--> all members
 *                  <--whether each is healthy, and which joining nodes it has heard--
 *                  proposes the commit, if all are healthy and every joining node was heard
 *
 * All members must be up, so the first one of the map decides and needs no deputy. Its proposal
 * follows on the very map that was checked: if an operator plans something meanwhile, it is lost.
 *
 *     auto_commit_hear_joiner(node, name);
 *     struct cluster_map *next = auto_commit_next_map(node);    // now and then; null: not now
 *     auto_commit_explain(node, &text);                         // "n4 does not answer"
 */
#ifndef DUNLIN_NODE_AUTO_COMMIT_H
#define DUNLIN_NODE_AUTO_COMMIT_H

#include "engine/base/event.h"
#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/cluster/peer_message.h"

struct node;

/* For how long a joining node's sign of life counts, and the answers to a check. */
enum { AUTO_COMMIT_FRESH_SECONDS = 3 };

/* Why a plan waits. The text follows the name of the member or joining node that it is about.
 * Members send the numbers up to CUT_OFF. */
#define PLAN_OBSTACLES(X)                                                                          \
    X(NONE, "")                                                                                    \
    X(SWITCHED_OFF, " has `auto_commit_after: 0`")                                                 \
    X(OTHER_MAP, " has another version of the map")                                                \
    X(NOT_SERVING, " starts or stops")                                                             \
    X(CANNOT_STORE, " is short of memory, or its disk fails or stalls")                            \
    X(DAMAGED, " has corrupt data")                                                                \
    X(OUT_OF_SYNC, " has yet to get its data")                                                     \
    X(CUT_OFF, " does not reach all members")                                                      \
    X(SILENT, " does not answer")                                                                  \
    X(STILL_JOINS, " has yet to finish joining")                                                   \
    X(STILL_LEAVES, " has yet to finish leaving")                                                  \
    X(JOINER_SILENT, " does not ask to join: start it, or cancel the plan")                        \
    X(NOT_ONLY_JOINS, "the plan has more than joins")                                              \
    X(MOVES, "partitions still move")                                                              \
    X(REFUSED, "the plan cannot be carried out: see `dunlin cluster plan`")

#define AS_OBSTACLE(name, text) PLAN_##name,
enum plan_obstacle { PLAN_OBSTACLES(AS_OBSTACLE) };
#undef AS_OBSTACLE

struct plan_wait {
    enum plan_obstacle obstacle;
    struct bytes name; /* borrowed from the map; empty: it is about no node */
};

struct planned_joiner {
    struct instant heard_until; /* The joiner's last sign of life counts before this time. */
    bool is_vouched_for;        /* Some member has vouched for the joiner in the present check. */
};

/* All of this state is about one map. The zero value is about none. */
struct auto_commit {
    uint64_t digest;
    struct instant since;
    LIST_OF(struct planned_joiner) joiners; /* by place in the plan */
    /* The last check, on the member that decides. */
    LIST_OF(uint8_t) answers; /* enum plan_obstacle, by place in the map; empty: none yet */
    struct instant asked_at;  /* also the number of its questions */
    bool is_checking;
    enum plan_obstacle found; /* by the last check that has ended; then of whom: */
    uint32_t found_place;
};

void auto_commit_deinit(struct auto_commit *state);
/* A node of this name waits to be let in. False when this node commits nothing by itself. */
bool auto_commit_hear_joiner(struct node *node, struct bytes name);
/* PEER_PLAN_CHECK, and its reply. False when that makes no sense. */
void auto_commit_answer(struct node *node, struct link_id link,
                        const struct peer_message *question);
MUST_USE bool auto_commit_hear(struct node *node, uint32_t member,
                               const struct peer_message *reply);
MUST_USE struct cluster_map *auto_commit_next_map(struct node *node);
/* Appends nothing without a plan, or when the setting is off. */
void auto_commit_explain(struct node *node, struct buffer *to);

#endif
