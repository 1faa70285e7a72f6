#include "engine/node/replica/loss/only_copy.h"

#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

bool only_copy_is_here(const struct node *node, const struct placement *place) {
    return place->n == 1 ||
           (node->moving.phase == MOVING_FILLING && place->before == 1 && place->self_is_reader);
}

bool only_copy_is_handed_over(const struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct placement place = placement_in(node, &node->keyspaces[i], partition);
        if (place.n > 1 && only_copy_is_here(node, &place))
            return true;
    }
    return false;
}

bool only_copy_blocks_move(const struct node *node) {
    struct store_damage damage;
    if (node->moving.phase != MOVING_FILLING || !store_next_damage(node->store, 0, &damage))
        return false;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        if (only_copy_is_handed_over(node, (uint16_t)partition) &&
            partition_is_damaged(node, partition))
            return true;
    }
    return false;
}

void only_copy_give_up(struct node *node, uint64_t last_damage) {
    CHECK(last_damage >= node->replica->accepted_last);
    node->replica->accepted_last = last_damage;
}

bool only_copy_is_given_up(const struct node *node) {
    struct store_damage damage;
    return node->replica->accepted_last > 0 &&
           !store_next_damage(node->store, node->replica->accepted_last, &damage);
}

bool damage_meets_prefix(const struct store_damage *damage, struct bytes prefix) {
    bool begins_in_time =
        bytes_compare(damage->from, prefix) <= 0 || bytes_start_with(damage->from, prefix);
    return begins_in_time && (damage->to.size == 0 || bytes_compare(damage->to, prefix) >= 0);
}

bool damage_meets_partition(const struct store_damage *damage, uint32_t partition) {
    struct buffer prefix = {0};
    entry_key_partition_prefix((uint16_t)partition, &prefix);
    bool meets = damage_meets_prefix(damage, buffer_bytes(&prefix));
    buffer_deinit(&prefix);
    return meets;
}

bool partition_is_damaged(const struct node *node, uint32_t partition) {
    struct store_damage damage = {0};
    while (store_next_damage(node->store, damage.id, &damage)) {
        if (damage_meets_partition(&damage, partition))
            return true;
    }
    return false;
}

uint64_t only_copy_last_given_up(const struct node *node) {
    return node->replica->accepted_last;
}

bool only_copy_has_refused(const struct node *node) {
    return node->replica->has_refused_lost_key;
}
