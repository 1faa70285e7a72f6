/* hint_floor: how far a partition may have collected while some member kept older hints for it.
 *
 * Such a hint can hold a value whose tombstone is gone, and only `known` (horizon.h) rejects it.
 * But damage resets `known`, perhaps on every replica. So all replicas record the floor before any
 * of them collects that far. It is a fact about the partition and not about this disk: damage does
 * not lower it, and sessions pass it on.
 *
 *     a replica that                     does this with an old hint
 *     knows as far as the floor          rejects its deleted values, like any stale copy
 *     knows less, or may lack the floor  leaves it with its keeper for now
 *
 * A replica that has got back all that the others hold knows as far as the floor again. The record
 * goes once no member keeps a hint that old.
 *
 *     hint_floor_raise(node, partition, known_by_all);
 *     if (hint_floor_is_durable(node)) ...                   // tell the other replicas
 *     if (hint_floor_defers(node, write, &place, &received, &local)) ...       // answer PEER_BUSY
 */
#ifndef DUNLIN_NODE_HINT_FLOOR_H
#define DUNLIN_NODE_HINT_FLOOR_H

#include "engine/base/bytes.h"
#include "engine/data/causal.h"

struct node;
struct object;
struct placement;
struct replica_write;

struct hint_floor {
    struct timestamp *partitions; /* null: none has a floor */
    bool unsaved;
};

void hint_floor_deinit(struct hint_floor *floor);
struct timestamp hint_floor_of(const struct node *node, uint16_t partition);
/* Every replica of the partition has known all writes up to then. */
void hint_floor_raise(struct node *node, uint16_t partition, struct timestamp at);
bool hint_floor_is_durable(const struct node *node);
/* Restores `known` where that is possible, and forgets floors that no hint lies below. */
void hint_floor_on_timer(struct node *node);
/* Of a write without a new dot: whether it may bring a deleted value that this node could not
 * tell from a lost one. */
bool hint_floor_defers(const struct node *node, const struct replica_write *write,
                       const struct placement *place, const struct object *received,
                       const struct object *local);

/* The record, and the field of a session: pairs of partition varint and floor u64. Appends the
 * partition's pair, if it has a floor. */
void hint_floor_encode(const struct node *node, uint16_t partition, struct buffer *to);
/* False when the bytes make no sense. */
MUST_USE bool hint_floor_take(struct node *node, struct bytes pairs);
void hint_floor_load(struct node *node, struct bytes saved);
/* For replica_save_records(). */
void hint_floor_stage(struct node *node);

#endif
