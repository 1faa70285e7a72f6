#include "server/tools/cluster/seeds.h"

#include "server/tools/cluster/change_leavers.h"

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

static void ask_of_leavers(const struct seeds *seeds, struct cluster_view *view) {
    bool any_is_down = false;
    for (uint32_t i = 0; i < view->node_count; i++)
        any_is_down |= view->nodes[i].state == STATE_DOWN;
    if (!any_is_down || seeds->learned_count == 0)
        return;
    struct cluster_access access = {
        .addresses = {seeds->learned[0]}, .count = 1, .password = seeds->access->password};
    struct change_client client = {.access = &access};
    if (change_client_read(&client))
        change_leavers_ask(&client, cluster_map_contents(client.map), &view->moves_wait);
    change_client_close(&client);
}

void seeds_ask(struct seeds *seeds, struct cluster_view *view) {
    const char *addresses[SEEDS_LEARNED_MAX + CLUSTER_ADDRESSES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < seeds->learned_count; i++)
        addresses[count++] = seeds->learned[i];
    for (uint32_t i = 0; i < seeds->access->count; i++)
        addresses[count++] = seeds->access->addresses[i];
    cluster_view_take(view, addresses, count, seeds->access->password);
    if (view->state != CLUSTER_UNREACHABLE)
        learn(seeds, view);
    ask_of_leavers(seeds, view);
}
