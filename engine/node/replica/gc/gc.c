#include "engine/node/replica/gc/gc.h"

#include "engine/node/replica/replica_state.h"

void gc_init(struct node *node) {
    horizon_init(node);
    reaper_init(node);
    expiry_init(node);
    hint_shedding_init(&node->replica->hint_shedding);
}

void gc_deinit(struct replica *replica) {
    horizon_deinit(&replica->horizon);
    clearance_deinit(&replica->clearance);
    hint_census_deinit(&replica->hint_census);
    keepers_deinit(&replica->keepers);
    partition_horizon_forget(&replica->partition_horizon);
    reaper_deinit(&replica->reaper);
    expiry_deinit(&replica->expiry);
    hint_shedding_deinit(&replica->hint_shedding);
}

void gc_check(const struct node *node) {
    horizon_check(node);
    if (node->phase == NODE_SERVING) {
        index_walk_check(&node->replica->reaper.walk);
        index_walk_check(&node->replica->expiry.walk);
        index_walk_check(&node->replica->hint_shedding.walk);
    }
}

void gc_on_shed(struct node *node) {
    node->replica->expiry.shed++;
}

struct gc_entries gc_entries_of(const struct object *object) {
    return (struct gc_entries){reaper_newest_tombstone(object), expiry_due(object)};
}

void gc_index(struct node *node, const struct placement *place, struct bytes key,
              struct gc_entries before, const struct object *object, struct store_batch *batch,
              struct buffer *entry_key) {
    reaper_add_grave(node, place, key, object, before.tombstone, batch, entry_key);
    expiry_index(node, place, key, before.due, object, batch);
}

bool gc_has_dead_keys(const struct node *node) {
    return node->replica->reaper.graves > 0 || expiry_lag_milliseconds(node) > 0;
}

void gc_wake_walks(struct node *node, uint64_t number) {
    index_walk_wake(node, &node->replica->expiry.walk, number);
    index_walk_wake(node, &node->replica->hint_shedding.walk, number);
    index_walk_wake(node, &node->replica->reaper.walk, number);
}

const struct reaper *gc_reaper(const struct node *node) {
    return &node->replica->reaper;
}
