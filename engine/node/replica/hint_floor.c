#include "engine/node/replica/hint_floor.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

void hint_floor_deinit(struct hint_floor *floor) {
    memory_release(floor->partitions);
    *floor = (struct hint_floor){0};
}

struct timestamp hint_floor_of(const struct node *node, uint16_t partition) {
    CHECK(partition < node->config.partition_count);
    const struct timestamp *partitions = node->replica->hint_floor.partitions;
    return partitions == NULL ? (struct timestamp){0} : partitions[partition];
}

/* A member promises nothing beyond its oldest hint. */
static bool may_have_hints_below(const struct node *node, struct timestamp at) {
    return node->phase != NODE_SERVING || timestamp_is_later(at, horizon_least_promise(node));
}

void hint_floor_raise(struct node *node, uint16_t partition, struct timestamp at) {
    struct hint_floor *floor = &node->replica->hint_floor;
    if (!timestamp_is_later(at, hint_floor_of(node, partition)))
        return;
    if (floor->partitions == NULL && !may_have_hints_below(node, at))
        return;
    if (floor->partitions == NULL)
        floor->partitions =
            memory_allocate_zeroed(node->config.partition_count, sizeof *floor->partitions);
    floor->partitions[partition] = at;
    floor->unsaved = true;
    logical_clock_raise_floor(&node->clock, at);
}

bool hint_floor_is_durable(const struct node *node) {
    return !node->replica->hint_floor.unsaved &&
           records_is_durable(&node->replica->records, NODE_RECORD_HINT_FLOOR,
                              store_durable(node->store));
}

/* --- old hints -------------------------------------------------------------------------------- */

/* Each replica once had every write up to the floor. One that all of them have lost since is gone,
 * as it would be if its hint had been delivered in time. */
static void restore_known(struct node *node, uint16_t partition, struct timestamp floor) {
    if (!trust_has_all_of_others(&node->replica->trust, partition) ||
        recount_is_due(node, partition))
        return;
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++) {
        uint32_t tree = key_class << TREE_PARTITION_BITS | partition;
        if ((node->replica->trust.partitions[partition].replicas.owned >> key_class & 1) == 0)
            continue;
        MARK_IF(node, timestamp_is_later(floor, horizon_known_in_tree(node, tree)),
                GC_KNOWLEDGE_RESTORED, .partition = partition);
        horizon_adopt(node, tree, floor);
    }
}

void hint_floor_on_timer(struct node *node) {
    struct hint_floor *floor = &node->replica->hint_floor;
    if (floor->partitions == NULL)
        return;
    struct timestamp highest = {0};
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        highest = timestamp_later(highest, floor->partitions[partition]);
        if (floor->partitions[partition].value != 0)
            restore_known(node, (uint16_t)partition, floor->partitions[partition]);
    }
    if (may_have_hints_below(node, highest))
        return;
    MARK(node, HINT_FLOOR_FORGOTTEN);
    hint_floor_deinit(floor);
    floor->unsaved = true;
}

/* The highest floor that this write may lie below. A read repair can carry a fallback's hint, but
 * only to a replica whose reads count. */
static struct timestamp doubt_until(const struct node *node, const struct replica_write *write,
                                    const struct placement *place) {
    uint32_t key_class = place->keyspace->key_class;
    if (trust_answers_reads(&node->replica->trust, place->partition, key_class))
        return hint_floor_of(node, place->partition);
    if (!(write->was_hint || write->changes_hands) ||
        !write_floor_may_be_local(node, place->partition))
        return (struct timestamp){0};
    return write_floor_covers_partition(node, place->partition, key_class)
               ? node->clock.floor
               : (struct timestamp){UINT64_MAX};
}

bool hint_floor_defers(const struct node *node, const struct replica_write *write,
                       const struct placement *place, const struct object *received,
                       const struct object *local) {
    CHECK(write->dot.counter == 0);
    if (write->target != 0 || write->origin.kind == ORIGIN_SYNC ||
        write->origin.kind == ORIGIN_EXCHANGE)
        return false;
    struct timestamp known = horizon_known(node, place), until = doubt_until(node, write, place);
    for (uint32_t i = 0; i < received->sibling_count; i++) {
        const struct sibling *sibling = &received->siblings[i];
        if (timestamp_is_later(sibling->at, known) && !timestamp_is_later(sibling->at, until) &&
            !vector_covers(&local->vector, sibling->dot))
            return true;
    }
    return false;
}

/* --- bytes ------------------------------------------------------------------------------------ */

void hint_floor_encode(const struct node *node, uint16_t partition, struct buffer *to) {
    struct timestamp floor = hint_floor_of(node, partition);
    if (floor.value == 0)
        return;
    buffer_put_varint(to, partition);
    buffer_put_u64(to, floor.value);
}

bool hint_floor_take(struct node *node, struct bytes pairs) {
    struct reader reader = reader_of(pairs);
    while (reader.left > 0) {
        uint64_t partition = reader_varint(&reader);
        struct timestamp floor = {reader_u64(&reader)};
        if (reader.failed || partition >= node->config.partition_count)
            return false;
        hint_floor_raise(node, (uint16_t)partition, floor);
    }
    return true;
}

/* The other replicas tell what cannot be read. */
void hint_floor_load(struct node *node, struct bytes saved) {
    node->replica->hint_floor.unsaved = !hint_floor_take(node, saved);
}

void hint_floor_stage(struct node *node) {
    struct hint_floor *floor = &node->replica->hint_floor;
    struct records *records = &node->replica->records;
    if (!floor->unsaved)
        return;
    floor->unsaved = false;
    if (floor->partitions == NULL) {
        records_stage_removal(records, NODE_RECORD_HINT_FLOOR);
        return;
    }
    struct buffer body = {0};
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        hint_floor_encode(node, (uint16_t)partition, &body);
    records_stage(records, NODE_RECORD_HINT_FLOOR, buffer_bytes(&body));
    records_want_sync(records);
    buffer_deinit(&body);
}
