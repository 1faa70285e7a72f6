#include "engine/node/key_standing.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

void node_key_standing(const struct node *node, struct bytes key, struct key_standing *standing) {
    struct placement place =
        placement_in(node, keyspace_of(node, key), partition_of_key(node, key));
    uint32_t key_class = place.keyspace->key_class;
    bool moves = moving_list_of(&node->moving, place.partition, key_class) != NULL;
    standing->tree = key_class << TREE_PARTITION_BITS | place.partition;
    standing->phase = moves ? node->moving.phase : MOVING_NOT;
    standing->placed_by = node->history == NULL ? 0 : node->history[place.partition].since;
    standing->owner_count = place.n;
    for (uint32_t i = 0; i < place.n; i++) {
        uint32_t member = place.list[i];
        standing->owners[i] =
            (struct key_owner){.id = node->member_ids[member],
                               .was = (place.was >> i & 1) != 0,
                               .will = (place.will >> i & 1) != 0,
                               .leaves = member_parting(node, member) != MEMBER_STAYS,
                               .only_coordinates = node->members[member].only_coordinates};
    }
    standing->before = &place.keyspace->before;
    standing->after = &place.keyspace->after;
    standing->is_in_sync =
        place.self_is_owner &&
        replica_obstacle(node, DUTY_READ, place.partition, place.keyspace) != OBSTACLE_OUT_OF_SYNC;
    standing->knows_promises = voting_knows_all_promises(node);
    standing->known = horizon_known(node, &place);
}
