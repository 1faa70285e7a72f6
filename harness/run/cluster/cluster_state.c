#include "harness/run/cluster/cluster_state.h"

#include "engine/base/hash.h"
#include "engine/cluster/agreement.h"
#include "engine/cluster/peer_message.h"

enum { SEVERAL = 2 };

static uint32_t trait_if(bool holds, enum node_trait trait) {
    return (uint32_t)holds << trait;
}

static uint32_t traits_of_map(const struct node *node, const struct map_contents *map) {
    uint32_t traits = trait_if(node_moves(node), map->is_joint ? TRAIT_JOINT : TRAIT_STREAMING) |
                      trait_if(map->next_keyspace_count > 0, TRAIT_KEYSPACES_CHANGE);
    for (uint32_t i = 0; i < map->member_count; i++)
        traits |= trait_if(map->members[i].standing == STANDING_JOINING, TRAIT_MEMBER_JOINS) |
                  trait_if(map_member_leaves(&map->members[i]), TRAIT_MEMBER_LEAVES);
    return traits;
}

struct node_view node_view_of(const struct node *node) {
    struct node_figures figures;
    node_figures(node, &figures);
    bool lacks = figures.partitions_not_held > 0;
    uint32_t traits = trait_if(lacks, TRAIT_OUT_OF_SYNC) |
                      trait_if(lacks && store_was_born(node_store(node)), TRAIT_EMPTY) |
                      trait_if(figures.hints_pending > 0, TRAIT_HINTS) |
                      trait_if(figures.tombstones > 0, TRAIT_TOMBSTONES) |
                      trait_if(figures.tombstones_removed > 0, TRAIT_HAS_COLLECTED);
    uint32_t version = node_cluster_version(node);
    traits |= trait_if(version != 0 && version < PEER_PROTOCOL_VERSION, TRAIT_NOT_UPGRADED);
    const struct agreement *agreement = node_agreement(node);
    if (agreement != NULL && agreement_map(agreement) != NULL)
        traits |= trait_if(agreement_is_proposing(agreement), TRAIT_PROPOSING) |
                  traits_of_map(node, cluster_map_contents(agreement_map(agreement)));
    return (struct node_view){.traits = traits, .map = node_map_version(node)};
}

uint64_t cluster_state_hash(const struct node_view *views, uint32_t count) {
    struct {
        uint8_t nodes_with[TRAITS];
        uint8_t map_lag, hints_are_down;
    } state = {0};
    uint64_t oldest = UINT64_MAX, newest = 0;
    for (const struct node_view *view = views; view < views + count; view++) {
        if (view->map == 0)
            continue;
        for (uint32_t traits = view->traits; traits != 0; traits &= traits - 1) {
            int trait = __builtin_ctz(traits);
            if (state.nodes_with[trait] < (trait < TRAITS_COUNTED ? SEVERAL : 1))
                state.nodes_with[trait]++;
        }
        if ((view->traits >> TRAIT_DOWN & view->traits >> TRAIT_HINTS & 1) != 0)
            state.hints_are_down = 1;
        oldest = view->map < oldest ? view->map : oldest;
        newest = view->map > newest ? view->map : newest;
    }
    if (newest > oldest)
        state.map_lag = newest - oldest < SEVERAL ? 1 : SEVERAL;
    return hash64(bytes_of(&state, sizeof state)) | 1;
}
