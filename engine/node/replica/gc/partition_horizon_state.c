/* What the watermarks of single partitions are, and for whom they wait. */
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

/* Every node's floor follows a promise. So a few nodes that are cut off make none: their clocks may
 * be years ahead. */
bool horizon_leaves_out_dead(const struct node *node) {
    if (clearance_map(node) == 0)
        return false;
    uint32_t dead = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        dead += node->replica->trust.peers[member].is_dead;
    return dead > 0 && 2 * dead < members_count(node);
}

void partition_horizon_forget(struct partition_horizon *horizon) {
    memory_release(horizon->partitions);
    memory_release(horizon->replicas);
    *horizon = (struct partition_horizon){0};
}

bool partition_horizon_is_current(const struct node *node) {
    const struct partition_horizon *horizon = &node->replica->partition_horizon;
    return horizon->partitions != NULL && horizon->incarnation == node->identity.incarnation;
}

struct timestamp partition_horizon_of(const struct node *node, const struct placement *place) {
    if (!partition_horizon_is_current(node))
        return (struct timestamp){0};
    return timestamp_earlier(node->replica->partition_horizon.partitions[place->partition].reached,
                             horizon_known(node, place));
}

struct timestamp partition_horizon_least(const struct node *node) {
    const struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct timestamp least = horizon->most.at;
    for (uint16_t i = 0; horizon->partitions != NULL && i < node->config.partition_count; i++) {
        if (trust_replicas(&node->replica->trust, i)->self != 0)
            least = timestamp_earlier(least, horizon->partitions[i].reached);
    }
    return timestamp_later(least, node->replica->horizon.reached);
}

/* The incarnation that is cleared must be the one that answers sessions. */
static bool is_cleared(const struct node *node, uint32_t member, uint16_t partition) {
    if (is_self(node, member))
        return clearance_covers(node, clearance_map(node), partition);
    const struct replica_progress *replica = &node->replica->partition_horizon.replicas[member];
    return replica->incarnation == node->replica->trust.peers[member].incarnation &&
           clearance_covers(node, replica->cleared_map, partition);
}

uint32_t partition_horizon_dead_keeper(const struct node *node, uint16_t partition) {
    uint32_t keeper = keepers_find_dead(node, partition);
    if (keeper != MEMBER_NONE || !partition_horizon_is_current(node))
        return keeper;
    keeper = member_of_id(node, node->replica->partition_horizon.partitions[partition].keeper);
    return keeper != MEMBER_NONE && node->replica->trust.peers[keeper].is_dead ? keeper
                                                                               : MEMBER_NONE;
}

uint32_t partition_horizon_obstacle(const struct node *node, uint16_t partition) {
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    uint32_t obstacle = is_cleared(node, node->self, partition) ? MEMBER_NONE : node->self;
    for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
        uint32_t member = set->members[place];
        if (node->replica->trust.peers[member].is_dead)
            return member;
        if (obstacle == MEMBER_NONE && partition_horizon_is_current(node) &&
            !is_cleared(node, member, partition))
            obstacle = member;
    }
    return obstacle;
}
