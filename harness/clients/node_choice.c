#include "harness/clients/node_choice.h"

#include "engine/base/min_max.h"

static bool is_near(const struct client_setup *setup, uint32_t place) {
    const struct scenario_node *nodes = setup->history->scenario->cluster.nodes;
    return setup->datacentre != NULL &&
           strcmp(nodes[setup->nodes[place]].datacentre, setup->datacentre) == 0;
}

/* Nobody gives an application the address of a node that has yet to join. */
static bool is_known(const struct client_setup *setup, uint32_t place) {
    const struct history *history = setup->history;
    return history->truth.is_real ||
           setup->nodes[place] < history->scenario->cluster.founder_count ||
           node_set_has(history->nodes_opened, setup->nodes[place]);
}

static inline int rank_of(const struct client_setup *setup, const struct node_wish *wish,
                          uint32_t place) {
    return 8 * is_known(setup, place) + 4 * !node_set_has(wish->tried, place) +
           2 * !node_set_has(wish->silent, place) + is_near(setup, place);
}

uint32_t node_choice(const struct client_setup *setup, const struct node_wish *wish) {
    uint32_t best[SCENARIO_NODES_MAX], count = 0;
    int best_rank = -1;
    for (uint32_t place = 0; place < setup->node_count; place++) {
        int rank = rank_of(setup, wish, place);
        if (rank > best_rank) {
            best_rank = rank;
            count = 0;
        }
        if (rank == best_rank)
            best[count++] = place;
    }
    CHECK(count > 0);
    if (wish->preferred != NULL && rank_of(setup, wish, *wish->preferred) == best_rank)
        return *wish->preferred;
    if (wish->prng != NULL)
        return best[prng_below(wish->prng, count)];
    /* A group's clients take its data centres in turn, so only every n-th is in this one. */
    return best[wish->turn / max_u32(setup->group->datacentre_count, 1) % count];
}
