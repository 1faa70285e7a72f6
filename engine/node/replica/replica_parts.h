/* replica_parts: the parts of a replica that other modules may look at, for figures and to plan
 * their work. Only duty.h says whether the replica counts.
 *
 *     figures->hints_pending = replica_hints(node)->count;
 *     trust_note_refused(replica_trust_to_change(node));
 */
#ifndef DUNLIN_NODE_REPLICA_PARTS_H
#define DUNLIN_NODE_REPLICA_PARTS_H

#include "engine/base/units.h"

struct node;

const struct trust *replica_trust(const struct node *node);
const struct incomplete_ranges *replica_incomplete(const struct node *node);
const struct loss_state *replica_loss(const struct node *node);
const struct hints *replica_hints(const struct node *node);
const struct recount *replica_recount(const struct node *node);
const struct leftovers *replica_leftovers(const struct node *node);
const struct scrub *replica_scrub(const struct node *node);
const struct set_aside *replica_set_aside(const struct node *node);
const struct records *replica_records(const struct node *node);
/* Other modules drive these, through the functions of each. */
struct trust *replica_trust_to_change(struct node *node);
struct disk_forecast *replica_disk_forecast(struct node *node);
struct scrub *replica_scrub_to_change(struct node *node);
struct recount *replica_recount_to_change(struct node *node);

/* The store's sequence number of the last write. */
uint64_t replica_last_sequence(const struct node *node);
/* How often this process has met a stored object that it cannot decode. */
uint64_t replica_unreadable_objects(const struct node *node);

#endif
