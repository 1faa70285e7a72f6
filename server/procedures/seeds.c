#include "server/procedures/seeds.h"

#include "server/procedures/change/change_wait.h"

#include <stdlib.h>
#include <string.h>

void seeds_free(struct seeds *seeds) {
    for (uint32_t i = 0; i < seeds->learned_count; i++)
        free(seeds->learned[i]);
    seeds->learned_count = 0;
}

static void learn(struct seeds *seeds, const struct cluster_view *view) {
    seeds_free(seeds);
    for (uint32_t i = 0; i < view->node_count && seeds->learned_count < SEEDS_LEARNED_MAX; i++) {
        if (view->nodes[i].state != STATE_UP)
            continue;
        char *address = strdup(view->nodes[i].address);
        CHECK(address != NULL);
        seeds->learned[seeds->learned_count++] = address;
    }
}

static void ask_about_moves(struct tool *tool, const struct seeds *seeds,
                            struct cluster_view *view) {
    if (view->state == CLUSTER_UNREACHABLE || seeds->learned_count == 0 || view->lists.map == NULL)
        return;
    bool has_map;
    VOID_STEPS(struct cluster_access access; struct change_client client;) {
        my->access = (struct cluster_access){.addresses = {seeds->learned[0]}, .count = 1};
        my->client.access = &my->access;
        AWAIT(has_map = change_client_read(tool, &my->client));
        if (has_map)
            AWAIT(change_wait_explain(tool, &my->client, &view->moves_wait));
    }
    change_client_close(&my->client);
}

void seeds_ask(struct tool *tool, struct seeds *seeds, struct cluster_view *view) {
    VOID_STEPS(const char *addresses[SEEDS_LEARNED_MAX + CLUSTER_ADDRESSES_MAX]; uint32_t count;) {
        for (uint32_t i = 0; i < seeds->learned_count; i++)
            my->addresses[my->count++] = seeds->learned[i];
        for (uint32_t i = 0; i < seeds->access->count; i++)
            my->addresses[my->count++] = seeds->access->addresses[i];
        AWAIT(cluster_view_take(tool, view, my->addresses, my->count));
        if (view->state != CLUSTER_UNREACHABLE)
            learn(seeds, view);
        AWAIT(ask_about_moves(tool, seeds, view));
    }
}
