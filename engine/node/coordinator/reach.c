#include "engine/node/coordinator/reach.h"

#include "engine/data/slot.h"
#include "engine/node/coordinator/coordinator_internal.h"

static bool owner_is_usable(struct node *node, uint32_t member) {
    return is_self(node, member) || peer_is_usable(node, member);
}

static bool is_served(struct node *node, uint16_t partition) {
    static const struct wished_quorums ANY = {QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT,
                                              QUORUM_DEFAULT, QUORUM_DEFAULT};
    struct request plan = {0};
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct placement place = placement_in(node, &node->keyspaces[i], partition);
        bool fits = coordinator_plan(node, &place, &ANY, &plan);
        CHECK(fits);
        plan.kind = REQUEST_GET;
        if (first_placement_is_open(node, &place) || !coordinator_get_is_possible(node, &plan))
            return false;
        plan.kind = REQUEST_PUT;
        if (!coordinator_put_is_possible(node, &plan))
            return false;
    }
    return true;
}

static bool is_whole(struct node *node, uint16_t partition) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (!owner_is_usable(node, preference.list[i]))
            return false;
    }
    return true;
}

void node_reach(struct node *node, struct node_reach *reach) {
    uint32_t slots = SLOT_COUNT / node->config.partition_count;
    *reach = (struct node_reach){0};
    if (settings_match_refusal(node) != NULL) {
        reach->slots_unserved = SLOT_COUNT;
        return;
    }
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (!is_served(node, (uint16_t)i))
            reach->slots_unserved += slots;
        else if (is_whole(node, (uint16_t)i))
            reach->slots_whole += slots;
        else
            reach->slots_served += slots;
    }
}
