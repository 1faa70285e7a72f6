/* decisions: whenever a node answers or decides, whether it had the quorum or the precondition.
 *
 * A mark says only that the node has decided, and for which request. What it had to go on comes
 * from the wiretap, and what it needed follows from the cluster map and the manual. As with claims,
 * nobody waits for the harm.
 *
 *     decisions_quorum.c   reads, queries, updates, pages of keys; a first write    quorums,
 *                                                                                   write_floor
 *     decisions_map.c      votes, the steps of a change, raising the version        map_changes
 *
 *     wiretap_hear(&decisions->nodes[node].tap, link, bytes, now);       // before the node's step
 *     decisions_check_read(decisions, node, &(struct decision){.key = key, .request = 7}, ...);
 */
#ifndef DUNLIN_HARNESS_DECISIONS_H
#define DUNLIN_HARNESS_DECISIONS_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/claims/ballots.h"
#include "harness/judge/claims/claims.h"
#include "harness/judge/claims/wiretap.h"

struct decider {
    struct wiretap tap;
    struct repeated_work work;
    bool lacks_floor; /* the node has started on an empty or restored disk */
    uint64_t map;     /* the map version that the node went by after its last step */
    /* The newest map that the node has reported as durable (oracle durable_map). */
    uint64_t told_map;
    /* By peer: the peer's told_map when this node's last session with that peer began. */
    uint64_t *session_maps;
    /* The node's last proposal, the map that it was made from, and the incarnation of its disk. */
    struct cluster_map *proposed, *present;
    uint64_t life;
};

struct chosen_map {
    uint64_t version, digest, at;
};

struct decisions {
    struct history *history;
    struct claims *claims;
    uint32_t version; /* the highest that a node has used, as the oracle `versions` allowed */
    LIST_OF(struct chosen_map) chosen;
    struct object object;
    struct ballots ballots;
    struct decider *nodes;
};

/* `request` 0: the node has asked nobody but its own replica. */
struct decision {
    uint32_t node;
    struct bytes key;
    uint64_t request;
};

/* --- decisions_quorum.c. A quorum above NODE_REPLICAS_MAX means that of the keyspace. */

/* A replica answers, or a fallback for the member `target` (else 0). The request is named only if
 * it is the node's own. `was_doubted`: the replica may have fallen out of sync in this step. */
void decisions_check_replica(struct decisions *decisions, const struct decision *decision,
                             uint64_t target, bool was_doubted);
/* A replica begins its list at a partition, with the bytes that say what is in sync. */
void decisions_check_list(struct decisions *decisions, const struct decision *decision,
                          uint32_t first, struct bytes in_sync, bool was_doubted);
void decisions_check_read(struct decisions *decisions, const struct decision *decision, uint8_t r,
                          uint8_t pr, struct bytes object);
/* Call this also for a query that cannot be checked, because the map changed in its step. */
void decisions_note_query(struct decisions *decisions, struct bytes key);
void decisions_check_query(struct decisions *decisions, const struct decision *decision, uint8_t w);
void decisions_check_delete_read(struct decisions *decisions, const struct decision *decision);
/* A client's DEL was answered with the count 0. */
void decisions_check_absence(struct history *history, uint32_t write, struct instant now);
/* `steps` are those of the update (engine/data/object/update.h). */
void decisions_check_update_read(struct decisions *decisions, const struct decision *decision,
                                 struct bytes steps);
void decisions_check_update_write(struct decisions *decisions, const struct decision *decision,
                                  struct bytes steps);
/* The page begins in the partition `first`, and ends before the position `end` (key_range.h). */
void decisions_check_page(struct decisions *decisions, const struct decision *decision,
                          uint32_t first, uint32_t end);
void decisions_check_mint(struct decisions *decisions, const struct decision *decision,
                          struct dot dot);

/* --- decisions_map.c. `map` is the one that the node goes by; null: that of its settings. */

bool decisions_lacks_floor(const struct decisions *decisions, uint32_t node);
void decisions_check_floor(struct decisions *decisions, uint32_t node,
                           const struct cluster_map *map);
void decisions_check_proposal(struct decisions *decisions, uint32_t node, struct bytes present,
                              struct bytes proposed, uint64_t life);
/* `adopted` is the round of the vote from which the proposer has taken the map; 0: from none. */
void decisions_check_promises(struct decisions *decisions, uint32_t node, uint64_t round,
                              uint64_t adopted, struct bytes map);
void decisions_check_choice(struct decisions *decisions, uint32_t node, uint64_t round,
                            struct bytes map);
void decisions_check_adoption(struct decisions *decisions, uint32_t node,
                              const struct cluster_map *map);
/* The node tells an operator that the change was made. */
void decisions_check_confirmation(struct decisions *decisions, uint32_t node);
void decisions_note_session(struct decisions *decisions, uint32_t node, uint64_t peer_id);
/* `trees` as for claims_session_complete(). */
void decisions_check_session(struct decisions *decisions, uint32_t node, uint64_t peer_id,
                             struct bytes trees, const struct cluster_map *map);

#endif
