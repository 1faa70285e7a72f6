#include "server/tools/cluster/status/seeds.h"

#include "server/tools/cluster/change/change_wait.h"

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

static void ask_about_moves(const struct seeds *seeds, struct cluster_view *view) {
    if (view->state == CLUSTER_UNREACHABLE || seeds->learned_count == 0 || view->lists.map == NULL)
        return;
    struct cluster_access access = {.addresses = {seeds->learned[0]}, .count = 1};
    struct change_client client = {.access = &access};
    if (change_client_read(&client))
        change_wait_explain(&client, &view->moves_wait);
    change_client_close(&client);
}

void seeds_ask(struct seeds *seeds, struct cluster_view *view) {
    const char *addresses[SEEDS_LEARNED_MAX + CLUSTER_ADDRESSES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < seeds->learned_count; i++)
        addresses[count++] = seeds->learned[i];
    for (uint32_t i = 0; i < seeds->access->count; i++)
        addresses[count++] = seeds->access->addresses[i];
    cluster_view_take(view, addresses, count);
    if (view->state != CLUSTER_UNREACHABLE)
        learn(seeds, view);
    ask_about_moves(seeds, view);
}
