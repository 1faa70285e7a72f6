#include "harness/faults/seen_losses.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"

void seen_losses_deinit(struct seen_losses *seen) {
    LIST_DEINIT(&seen->incomplete);
    LIST_DEINIT(&seen->blocks);
}

static void add_range(struct seen_losses *seen, uint64_t member, uint32_t partition,
                      uint32_t keyspaces) {
    if (keyspaces != 0)
        *LIST_ADD(&seen->incomplete) = (struct seen_range){member, partition, keyspaces};
}

static void take_blocks(struct seen_losses *seen, const struct node *node) {
    for (uint32_t i = 0; i < store_unreadable_count(node->store); i++) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (!block.is_bad)
            continue;
        *LIST_ADD(&seen->blocks) = (struct seen_block){block.range.file.number, block.range.offset};
        for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
            if (damage_meets_partition(&block.range, partition))
                add_range(seen, node->member_ids[node->self], partition, UINT32_MAX);
        }
    }
}

void seen_losses_take(struct seen_losses *seen, const struct node *node,
                      struct instant started_at) {
    seen->started_at = started_at;
    seen->incomplete.count = seen->blocks.count = 0;
    seen->last_damage = 0;
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);)
        seen->last_damage = damage.id;
    take_blocks(seen, node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        for (uint32_t i = 0; i < node->config.partition_count; i++) {
            struct keyspace_losses found = loss_of_member(node, member, (uint16_t)i);
            add_range(seen, node->member_ids[member], i,
                      is_self(node, member) ? found.hopeless | found.lost : found.incomplete);
        }
    }
}

static uint32_t keyspaces_of(const struct seen_losses *seen, uint64_t member, uint32_t partition) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < seen->incomplete.count; i++) {
        const struct seen_range *range = &seen->incomplete.items[i];
        keyspaces |=
            range->member == member && range->partition == partition ? range->keyspaces : 0;
    }
    return keyspaces;
}

static bool has_block(const struct seen_losses *seen, uint64_t file, uint64_t offset) {
    for (uint32_t i = 0; i < seen->blocks.count; i++) {
        if (seen->blocks.items[i].file == file && seen->blocks.items[i].offset == offset)
            return true;
    }
    return false;
}

static bool has_damage(const struct seen_losses *seen, const struct store_damage *damage) {
    return damage->id <= seen->last_damage || has_block(seen, damage->file.number, damage->offset);
}

static bool has_new_range(const struct seen_losses *seen, const struct node *node, uint32_t member,
                          const struct mark_hit *hit) {
    uint16_t partition = (uint16_t)hit->partition;
    uint64_t unseen = hit->number & loss_of_member(node, member, partition).incomplete &
                      ~keyspaces_of(seen, node->member_ids[member], partition);
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if ((unseen >> i & 1) != 0 &&
            member_owns(node, partition, node->keyspaces[i].key_class, member))
            return true;
    }
    return false;
}

static const char *miss_range(const struct seen_losses *seen, const struct node *node,
                              const struct mark_hit *hit) {
    if ((hit->number & ~keyspaces_of(seen, node->member_ids[node->self], hit->partition)) != 0)
        return "a loss in another keyspace or partition";
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && has_new_range(seen, node, member, hit))
            return "a partition of which one more replica has lost data";
    }
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);) {
        if (!has_damage(seen, &damage) && damage_meets_partition(&damage, hit->partition))
            return "a partition with new damage";
    }
    return NULL;
}

const char *seen_losses_miss(const struct seen_losses *seen, const struct node *node,
                             struct instant started_at, const struct mark_hit *hit) {
    if (started_at.nanoseconds != seen->started_at.nanoseconds)
        return "the losses of another process";
    if (hit->mark == MARK_HOLE_ACCEPTED)
        return miss_range(seen, node, hit);
    if (hit->number != 0 && !has_block(seen, hit->number, hit->other))
        return "a bad block";
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);) {
        if (damage.id <= only_copy_last_given_up(node) && !has_damage(seen, &damage))
            return "only copies in a damaged range";
    }
    return NULL;
}
