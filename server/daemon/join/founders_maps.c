#include "server/daemon/join/founders_maps.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "server/client/at_once.h"
#include "server/client/socket_driver.h"
#include "server/daemon/join/join.h"
#include "server/procedures/core/change_client.h"

#include <stdio.h>

struct survey {
    const struct node_config *config;
    struct cluster_map **maps; /* by place in `members`; null without an answer */
};

/* INFO comes before DMAP, which would make a node that has met nobody yet fix its first map. */
static bool has_met_cluster(struct client *node, struct bytes expected) {
    char name[MAP_NAME_MAX + 1], identity[MAP_NAME_MAX + 1];
    redisReply *info = client_ask(node, "INFO");
    bool has_met = info != NULL && info_text(info, "node_name", name, sizeof name) &&
                   bytes_equal(bytes_of_text(name), expected) &&
                   info_text(info, "cluster_id", identity, sizeof identity) && identity[0] != 0;
    freeReplyObject(info);
    return has_met;
}

static void ask(void *context, uint32_t index) {
    struct survey *survey = context;
    const struct member_config *member = &survey->config->members[index];
    if (member->client_address.size == 0 || bytes_equal(member->name, survey->config->name))
        return;
    char address[ADDRESS_TEXT_SIZE];
    (void)snprintf(address, sizeof address, "%.*s", (int)member->client_address.size,
                   (const char *)member->client_address.data);
    const struct cluster_access access = {.addresses = {address}, .count = 1};
    const struct client_options options = {.address = address, .answer_seconds = ANSWER_SECONDS};
    struct change_client client = {.access = &access};
    if (client_open(&client.node, &options) && has_met_cluster(&client.node, member->name) &&
        DRIVE(change_client_read(tool, &client)) &&
        bytes_equal(cluster_map_contents(client.map)->cluster, survey->config->cluster)) {
        survey->maps[index] = client.map;
        client.map = NULL;
    }
    change_client_close(&client);
}

static uint64_t version_of(const struct cluster_map *map) {
    return map == NULL ? 0 : cluster_map_contents(map)->version;
}

struct founders_maps founders_maps_ask(const struct server_config *config) {
    uint32_t count = config->node.member_count;
    struct founders_maps maps = {memory_allocate_zeroed(count, sizeof(struct cluster_map *)), 0};
    join_log_in(config);
    at_once(count, ask, &(struct survey){&config->node, maps.items});
    uint64_t newest = 1;
    for (uint32_t i = 0; i < count; i++)
        newest = max_u64(newest, version_of(maps.items[i]));
    for (uint32_t i = 0; i < count; i++) {
        if (version_of(maps.items[i]) == newest)
            maps.items[maps.count++] = maps.items[i];
        else
            cluster_map_destroy(maps.items[i]);
    }
    return maps;
}

void founders_maps_deinit(struct founders_maps *maps) {
    for (uint32_t i = 0; i < maps->count; i++)
        cluster_map_destroy(maps->items[i]);
    memory_release(maps->items);
}
