/* trust_events: tells trust.h what happens to the node, and keeps its bits in the record "held".
 *
 *     if (trust_note_synced(&node->replica->trust, partition, member))
 *         replica_partitions_synced(node);
 */
#ifndef DUNLIN_NODE_TRUST_EVENTS_H
#define DUNLIN_NODE_TRUST_EVENTS_H

#include "engine/cluster/map/cluster_map.h"
#include "engine/node/replica/loss/trust.h"

/* The store has recovered, and tells whether it has had an earlier life. */
void replica_note_recovery(struct node *node);

/* By the node's present placement. `map` is null before the first change of the cluster. */
struct replica_set replica_set_of(const struct node *node, const struct map_contents *map,
                                  uint16_t partition);
/* After every new map: who leaves, and whether hints count. */
void replica_follow_members(struct node *node);
/* After trust_replicas_changed(). */
void replica_placement_changed(struct node *node);
/* At the start, and again when a saved map or layout says who owns what: nothing is in sync. */
void replica_begin_placement(struct node *node, const struct map_contents *map);
/* The node has guessed the first placement wrongly, and now has the right one. */
void replica_correct_placement(struct node *node);

/* Some partitions need no more sessions. What they brought must be durable before a move goes on:
 * else a power failure would leave this node owning keys that it lacks. */
void replica_partitions_synced(struct node *node);
bool replica_awaits_disk(const struct node *node);
/* A replica may have been given up, so that the sessions so far are enough. */
void replica_review_partitions(struct node *node);

/* Empty when nothing was saved. Bits of a former layout count for what this node owned then. */
void replica_load_trust(struct node *node, struct bytes saved);
void replica_stage_trust(struct node *node);
void replica_check_trust(const struct node *node);

/* write_floor_tell(), with the partitions for which this node's floor does not count. */
void replica_tell_floor(struct node *node, uint32_t member, bool is_new_link);
/* A move has begun. Its next replicas may mint once they have a floor from under its map. */
void replica_tell_floor_to_next(struct node *node);

#endif
