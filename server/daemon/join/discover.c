#include "server/daemon/join/discover.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "server/client/address.h"
#include "server/client/socket_driver.h"
#include "server/daemon/join/join.h"
#include "server/daemon/system/service_manager.h"
#include "server/files/empty_directory.h"
#include "server/procedures/core/change_client.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <unistd.h>

/* What the nodes behind the name have said. */
struct survey {
    char host[ADDRESS_TEXT_SIZE]; /* of that name; with TLS, each node's certificate has it */
    char best[ADDRESS_TEXT_SIZE]; /* the node with the newest map; empty: none of a cluster */
    uint64_t map_version;
    /* Why the answers may be incomplete: the name is unknown, or a node does not tell. */
    struct buffer doubt;
};

/* INFO comes before DMAP, which would make a node that has met nobody yet fix its first map. */
static void ask_node(const char *address, struct survey *survey) {
    const struct client_options options = {
        .address = address, .answer_seconds = ANSWER_SECONDS, .server_name = survey->host};
    struct client_problem problem;
    redisReply *info = client_ask_once(&options, &problem, "INFO");
    if (info == NULL) {
        if (problem.has_connected && survey->doubt.size == 0)
            append_format(&survey->doubt, "cannot ask %s: %s", address, problem.sentence);
        return;
    }
    char identity[32];
    uint64_t version = info_number(info, "map_version");
    bool is_founded = info_text(info, "cluster_id", identity, sizeof identity) && identity[0] != 0;
    if ((is_founded || version > 1) && version > survey->map_version) {
        survey->map_version = version;
        (void)snprintf(survey->best, sizeof survey->best, "%s", address);
    }
    freeReplyObject(info);
}

static void ask_all(const char *name, struct survey *survey) {
    int port;
    struct address_list list;
    if (!address_resolve(name, &list, &survey->doubt) || !address_split(name, survey->host, &port))
        return;
    for (uint32_t i = 0; i < list.count; i++) {
        char numeric[INET6_ADDRSTRLEN], address[ADDRESS_TEXT_SIZE];
        address_host_text(&list.items[i], numeric);
        bool is_ip6 = list.items[i].ss_family == AF_INET6;
        (void)snprintf(address, sizeof address, "%s%s%s:%d", is_ip6 ? "[" : "", numeric,
                       is_ip6 ? "]" : "", port);
        ask_node(address, survey);
    }
}

static struct cluster_access best_node(const struct survey *survey) {
    return (struct cluster_access){
        .addresses = {survey->best}, .count = 1, .server_name = survey->host};
}

/* Null when that node does not give a map of this cluster; `why` then says so. */
static struct cluster_map *fetch_map(const struct server_config *config,
                                     const struct survey *survey, struct buffer *why) {
    const struct cluster_access access = best_node(survey);
    struct change_client client = {.access = &access};
    struct cluster_map *map = NULL;
    if (!DRIVE(change_client_read(tool, &client))) {
        text_append(why, client.node.problem.sentence);
    } else if (!bytes_equal(cluster_map_contents(client.map)->cluster, config->node.cluster)) {
        append_format(why, "the node at %s belongs to the cluster ", survey->best);
        text_append_quoted(why, cluster_map_contents(client.map)->cluster, MAP_TEXT_MAX);
    } else {
        map = client.map;
        client.map = NULL;
    }
    change_client_close(&client);
    return map;
}

/* Null: this founder starts by its file. Else the map, which the node at survey->best has. */
static struct cluster_map *await_map(const struct server_config *config, const char *name,
                                     struct survey *survey) {
    struct cluster_map *map = NULL;
    char what[ADDRESS_TEXT_SIZE + 32];
    (void)snprintf(what, sizeof what, "the cluster at %s", name);
    for (;; sleep(1)) {
        *survey = (struct survey){0};
        ask_all(name, survey);
        struct buffer *why = &survey->doubt;
        if (survey->map_version > (config->is_founder ? 1 : 0)) {
            buffer_clear(why);
            map = fetch_map(config, survey, why);
        } else if (!config->is_founder && why->size == 0) {
            text_append(why, "this node is no founder, and no node of a founded cluster answers");
        }
        bool is_done = why->size == 0;
        buffer_put_u8(why, 0);
        if (!is_done)
            service_manager_waits(what, (const char *)why->data);
        buffer_deinit(why);
        if (is_done)
            return map;
    }
}

/* The configuration is loaded again, so that all which depends on the name follows it. */
static bool take_name(struct server_config *config, const char *path,
                      struct server_overrides *overrides, const struct cluster_map *map,
                      struct buffer *problem) {
    static char name[MAP_NAME_MAX + 16];
    struct bytes given = config->node.name;
    if (!cluster_map_is_banned(map, hash64(given)))
        return true;
    unsigned number = 1;
    do
        (void)snprintf(name, sizeof name, "%.*s.%u", (int)given.size, (const char *)given.data,
                       ++number);
    while (cluster_map_is_banned(map, hash64(bytes_of_text(name))));
    note_report(NOTE_INFO, "a member named %.*s was removed earlier, so this node is %s",
                (int)given.size, (const char *)given.data, name);
    overrides->node = name;
    struct server_config renamed;
    if (!server_config_load(&renamed, path, overrides, problem))
        return false;
    server_config_deinit(config);
    *config = renamed;
    notes_set_style(&config->log);
    return true;
}

bool discover_check(const char *address, const char *join) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (join != NULL)
        note_report(NOTE_ERROR, "--discover joins by itself: leave --join out");
    else if (!address_split(address, host, &port))
        note_report(NOTE_ERROR, "--discover: '%s' is not an address: write HOST:PORT", address);
    else
        return true;
    return false;
}

bool discover_cluster(struct server_config *config, const char *path,
                      struct server_overrides *overrides, struct buffer *problem) {
    struct survey survey = {0};
    struct cluster_map *map = join_read_kept(config);
    if (map == NULL && !(config->is_founder && directory_has_entries(config->directory))) {
        join_log_in(config);
        map = await_map(config, overrides->discover, &survey);
    }
    if (map == NULL)
        return true;
    bool is_named = take_name(config, path, overrides, map, problem);
    cluster_map_destroy(map);
    const struct cluster_access access = best_node(&survey);
    return is_named && join_cluster(config, &access, problem);
}
