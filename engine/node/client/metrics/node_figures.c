/* What a node shows of itself to those who look without touching: INFO, the host, oracles. */
#include "engine/data/merkle.h"
#include "engine/node/admin/admin.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/redis/key_runner.h"
#include "engine/store/store_unreadable.h"

uint64_t node_partition_root(const struct node *node, uint16_t partition) {
    uint64_t root = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++)
        root ^= merkle_root(tree_leaves(node, i << TREE_PARTITION_BITS | partition));
    return root;
}

bool node_holds_partition(const struct node *node, uint16_t partition) {
    return trust_is_in_sync(replica_trust(node), partition);
}

bool node_owns(const struct node *node, struct bytes key) {
    return member_owns(node, partition_of_key(node, key), keyspace_of(node, key)->key_class,
                       node->self);
}

bool node_copy(const struct node *node, uint16_t partition, uint32_t key_class,
               struct node_copy *copy) {
    uint32_t tree = key_class << TREE_PARTITION_BITS | partition;
    if (node->classes[key_class].before == 0 || !tree_has_owner(node, tree, node->self))
        return false;
    *copy = (struct node_copy){.is_held = replica_copy_is_ready(node, partition),
                               .is_counted = !recount_is_due(node, partition),
                               .digest = merkle_root(tree_leaves(node, tree))};
    return true;
}

struct node_neighbour node_neighbour(struct node *node, uint32_t member) {
    const struct hints_of_member *hints = &replica_hints(node)->members[member];
    return (struct node_neighbour){
        .is_slow = slow_members_has(node, member),
        .is_reached = is_self(node, member) || peer_is_usable(node, member),
        .hints = hints->count,
        .hint_bytes = hints->bytes,
        .may_have_more = trust_may_have_more(replica_trust(node), member),
    };
}

static void count_voters(const struct node *node, struct node_figures *figures) {
    const struct agreement *agreement = node_agreement(node);
    if (node->map <= 1 || agreement == NULL)
        return;
    const struct cluster_map *map = agreement_map(agreement);
    uint16_t voters[MAP_VOTERS_MAX], self = cluster_map_find(map, node->member_ids[node->self]);
    figures->map_voters = cluster_map_voters(map, voters);
    for (uint32_t i = 0; i < figures->map_voters; i++)
        figures->is_voter |= voters[i] == self;
    figures->is_outlived = agreement_is_outlived(agreement);
}

void node_figures(const struct node *node, struct node_figures *figures) {
    *figures = node->figures;
    figures->scripts_stopped = node->runner == NULL ? 0 : node->runner->scripts_stopped;
    figures->hints_pending = replica_hints(node)->count;
    figures->hint_bytes = replica_hints(node)->bytes;
    figures->requests_under_way = node->coordinator->requests.under_way;
    figures->operation_bytes = budget_operations(&node->budget);
    figures->clients = node->peers->links.client_count;
    figures->reserve_used = node->clients->reserve.links.count;
    figures->reserve_size = reserve_size(node->config.clients_max);
    figures->incarnation = node->identity.incarnation;
    figures->cluster_id = node->cluster_id_durable.value;
    figures->actor = node->identity.actor;
    figures->map_life = shape_life(node);
    count_voters(node, figures);
    figures->checkpoint_at = node->admin->checkpoint.completed_at;
    figures->checkpoint_is_made = node->admin->checkpoint.number != 0;
    figures->checkpoint_failed = node->admin->checkpoint.failed;
    figures->partitions_not_held = replica_trust(node)->out_of_sync;
    figures->partitions_to_compare = replica_trust(node)->to_compare;
    figures->partitions_recounted = replica_recount(node)->done;
    figures->partitions_to_convert = conversion_left(node);
    figures->objects_unreadable = replica_unreadable_objects(node);
    figures->damages_beyond_healing = healing_count_beyond(node);
    figures->partitions_with_losses =
        replica_incomplete(node)->reported + map_doubt_needs_operator(node);
    figures->partitions_with_holes = replica_incomplete(node)->count;
    figures->blocks_unreadable = store_unreadable_count(node->store);
    figures->blocks_bad = node->repair->losses.bad_blocks;
    figures->values_set_aside = replica_set_aside(node)->next - replica_set_aside(node)->first;
    figures->values_not_set_aside = replica_set_aside(node)->dropped;
    figures->partitions_to_scrub = replica_scrub(node)->left;
    struct session_backlog backlog = session_progress_backlog(node);
    figures->trees_to_repair = backlog.trees;
    figures->leaves_to_repair = backlog.leaves;
    figures->is_outvoted = settings_match_refusal(node) != NULL;
    figures->settings_problem = settings_match_problem(node);
    figures->tombstones = gc_reaper(node)->graves;
    figures->tombstones_removed = gc_reaper(node)->removed;
    figures->floor_is_valid = node->identity.is_valid;
    figures->horizon_milliseconds = partition_horizon_least(node).value >> TIMESTAMP_LOGICAL_BITS;
}
