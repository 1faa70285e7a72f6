#include "engine/node/repair/first_copy.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

static bool is_current_owner(const struct node *node, uint16_t partition, uint32_t member) {
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    if (list == NULL)
        return member_owns(node, partition, KEYS_ANY, member);
    return (list->was >> owner_place(node, partition, KEYS_ANY, member) & 1) != 0;
}

bool first_copy_is_missing(const struct node *node, uint16_t partition) {
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    if (node->moving.phase != MOVING_FILLING || list == NULL ||
        !trust_is_out_of_sync(&node->replica->trust, partition))
        return false;
    const struct trust *trust = &node->replica->trust;
    uint32_t sources = trust_required(trust, partition) & list->was;
    return sources != 0 && (sources & trust->partitions[partition].synced) == 0;
}

bool first_copy_comes_before(const struct node *node, uint16_t partition, uint32_t member) {
    return first_copy_is_missing(node, partition) && !is_current_owner(node, partition, member);
}

bool first_copy_may_refuse(const struct node *node) {
    if (node->moving.phase != MOVING_FILLING)
        return false;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        if (is_current_owner(node, (uint16_t)partition, node->self))
            return false;
    }
    return true;
}
