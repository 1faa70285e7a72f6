#include "server/daemon/join/join.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/member_address.h"
#include "server/client/address.h"
#include "server/client/connect_options.h"
#include "server/client/socket_driver.h"
#include "server/daemon/join/join_settings.h"
#include "server/daemon/system/service_manager.h"
#include "server/files/store_directory.h"
#include "server/files/whole_file.h"
#include "server/offline/stored_map.h"
#include "server/plan/change_sizes.h"
#include "server/plan/unused_centre.h"
#include "server/procedures/core/change_client.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* --- coming to the cluster -------------------------------------------------------------------- */

static bool is_planned(const struct cluster_map *map, struct bytes name) {
    const struct map_contents *contents = cluster_map_contents(map);
    for (uint32_t i = 0; i < contents->staged_count; i++) {
        if (bytes_equal(contents->staged[i].member.name, name))
            return true;
    }
    return false;
}

/* Plans to add this node as its settings describe it. */
static struct cluster_map *stage_self(const struct cluster_map *map, const void *wanted,
                                      struct buffer *problem) {
    const struct member_config *self = wanted;
    struct map_change change = {.kind = MAP_ADD,
                                .member = {.name = self->name,
                                           .address = self->address,
                                           .client_address = self->client_address,
                                           .host = self->host,
                                           .rack = self->rack,
                                           .datacentre = self->datacentre,
                                           .weight = self->weight}};
    return is_planned(map, self->name) ? NULL : cluster_map_stage(map, &change, problem);
}

static const struct member_config *self_of(const struct server_config *config) {
    for (uint32_t i = 0; i < config->node.member_count; i++) {
        if (bytes_equal(config->members[i].name, config->node.name))
            return &config->members[i];
    }
    return NULL;
}

/* False, with a sentence, when no map can have this node; then asking again does not help. */
static bool can_be_added(const struct cluster_map *map, const struct member_config *self,
                         struct buffer *problem) {
    cluster_map_destroy(stage_self(map, self, problem));
    return problem->size == 0;
}

/* This node takes no clients yet, so `dunlin cluster plan` cannot ask it for its free space. */
static void warn_of_space(const struct change_client *client, const struct server_config *config) {
    struct change_plan plan;
    struct buffer text = {0};
    int directory = open(config->directory, O_RDONLY | O_CLOEXEC);
    if (directory < 0)
        return;
    struct plan_member *row = change_plan_make(&plan, client->map, &text)
                                  ? change_plan_member(&plan, config->node.name)
                                  : NULL;
    buffer_clear(&text);
    if (row != NULL) {
        DRIVE_VOID(change_sizes_ask(tool, &plan));
        row->free_bytes = store_file_free_bytes(directory);
        change_sizes_warn(&plan, row, &text);
    }
    note_report_warnings(NULL, buffer_bytes(&text));
    change_plan_free(&plan);
    buffer_deinit(&text);
    close(directory);
}

static void warn_of_centre(const struct cluster_map *map, const struct member_config *self) {
    struct buffer text = {0};
    uint32_t count;
    const struct keyspace_config *keyspaces =
        map_target_keyspaces(cluster_map_contents(map), &count);
    unused_centre_warn_of_none(keyspaces, count, self->name, self->datacentre, &text);
    note_report_warnings(NULL, buffer_bytes(&text));
    buffer_deinit(&text);
}

/* Tells the member that gave the map that this node still waits. True when the cluster may let it
 * in by itself. */
static bool say_that_it_waits(struct change_client *client, struct bytes name) {
    if (client->node.connection == NULL)
        return false;
    redisReply *reply = client_ask(&client->node, "DMAP JOINING %b", name.data, name.size);
    bool is_automatic = reply != NULL && reply->type == REDIS_REPLY_INTEGER && reply->integer == 1;
    freeReplyObject(reply);
    return is_automatic;
}

/* Until this node is in the map. The node that was asked first may die meanwhile: then others are
 * asked, for as long as it takes. */
static bool await_membership(struct change_client *client, const struct server_config *config,
                             struct buffer *problem) {
    const struct member_config *self = self_of(config);
    join_settings_show(client, config, true);
    bool was_told = false;
    while (cluster_map_find(client->map, hash64(self->name)) == MAP_MEMBER_NONE) {
        if (!can_be_added(client->map, self, problem))
            return false;
        bool is_staged = DRIVE(change_client_edit(tool, client, stage_self, self));
        join_settings_show(client, config, false);
        bool is_automatic = is_staged && say_that_it_waits(client, self->name);
        if (!is_staged) {
            service_manager_waits("a place in the cluster's plan", client->node.problem.sentence);
            was_told = false;
        } else if (!was_told) {
            warn_of_space(client, config);
            warn_of_centre(client->map, self);
            note_report(NOTE_INFO, "this node is planned as a new member: %s",
                        is_automatic ? "the cluster lets it in by itself, and `dunlin cluster "
                                       "status` says what that waits for"
                                     : "`dunlin cluster commit` lets it in");
            service_manager_is_planned();
            was_told = true;
        }
        service_manager_sleep(1000);
        if (!DRIVE(change_client_read(tool, client)) && client->is_outdated) {
            text_append(problem, "cannot join: ");
            text_append(problem, client->node.problem.sentence);
            return false;
        }
    }
    return true;
}

/* False for a name, and for all addresses of a machine: these may mean any other one. */
static bool is_definite(struct bytes address) {
    char text[ADDRESS_TEXT_SIZE], host[ADDRESS_TEXT_SIZE];
    struct sockaddr_storage parsed;
    int port;
    snprintf(text, sizeof text, "%.*s", (int)address.size, (const char *)address.data);
    return address_split(text, host, &port) && address_parse(host, port, &parsed) &&
           !member_address_is_wildcard(address);
}

/* A second process under a member's name would push the first one out. This one does not listen
 * yet, so who answers is another. A newcomer that was never there has nothing to lose. */
static bool is_twin(const struct change_client *client, const struct member_config *self,
                    struct buffer *problem) {
    uint16_t place = cluster_map_find(client->map, hash64(self->name));
    const struct map_member *member = &cluster_map_contents(client->map)->members[place];
    bool answers = DRIVE(change_member_answers(tool, member));
    bool is_elsewhere = !map_member_is_absent(member) && is_definite(member->address) &&
                        is_definite(self->address) && !bytes_equal(member->address, self->address);
    if (!answers && !is_elsewhere)
        return false;
    text_append(problem, "cannot join: ");
    buffer_append(problem, self->name);
    text_append(problem, " is a member already, ");
    text_append(problem, answers ? "and answers at " : "with peers at ");
    buffer_append(problem, answers ? member->client_address : member->address);
    text_append(
        problem,
        answers ? ": give this node another name"
                : ": if it has moved, say so with `dunlin cluster address`. Else give this node "
                  "another name, and let it take the member's place with `dunlin cluster replace`");
    return true;
}

/* --- later starts ----------------------------------------------------------------------------- */

/* The map with which the node has joined lies beside its data. */
static const char *name_kept(const struct server_config *config, char path[PATH_MAX]) {
    snprintf(path, PATH_MAX, "%s/" JOINED_MAP_NAME, config->directory);
    return path;
}

static void keep(const struct server_config *config, const struct cluster_map *map) {
    char path[PATH_MAX];
    if (!whole_file_replace(name_kept(config, path), cluster_map_bytes(map), 0640))
        note_report(NOTE_ERROR, "cannot write %s: %s. The next start must ask a node again", path,
                    strerror(errno));
}

static struct cluster_map *read_stored(const struct server_config *config) {
    struct stopped_store stopped;
    struct buffer ignored = {0};
    struct cluster_map *map = NULL;
    if (stopped_store_open(&stopped, config->directory, false, &ignored)) {
        map = stored_map_read(&stopped);
        stopped_store_close(&stopped);
    }
    buffer_deinit(&ignored);
    return map;
}

/* Release 0.4 did not sync the file, so a power cut may have left it empty or torn. The store of a
 * member has the map too. */
static struct cluster_map *recover_kept(const struct server_config *config) {
    struct cluster_map *map = read_stored(config);
    note_report(NOTE_WARNING, "%s/" JOINED_MAP_NAME " is damaged: %s", config->directory,
                map != NULL ? "it is written anew from the store"
                            : "the store gives no map either");
    if (map != NULL)
        keep(config, map);
    return map;
}

struct cluster_map *join_read_kept(const struct server_config *config) {
    char path[PATH_MAX];
    struct buffer bytes = {0}, ignored = {0};
    if (!whole_file_read(name_kept(config, path), &bytes))
        return NULL;
    struct cluster_map *map = cluster_map_decode(buffer_bytes(&bytes), &ignored);
    buffer_deinit(&ignored);
    buffer_deinit(&bytes);
    return map != NULL ? map : recover_kept(config);
}

/* --- the whole -------------------------------------------------------------------------------- */

void join_log_in(const struct server_config *config) {
    connect_tls_use(config->tls.settings.peers == TLS_PEERS_ACCEPT ? NULL : config->tls.context);
    connect_as(config->secrets.login);
}

/* Null when the node cannot join; the map else. */
static struct cluster_map *ask_to_join(const struct server_config *config,
                                       const struct cluster_access *access,
                                       struct buffer *problem) {
    join_log_in(config);
    /* A node that cannot use its directory must not get into the plan. */
    struct store_directory directory;
    if (!store_directory_open(&directory, config->directory, problem))
        return NULL;
    store_directory_close(&directory);
    service_manager_waits("the cluster's map", NULL);
    struct change_client client = {.access = access};
    struct cluster_map *map = NULL;
    if (!DRIVE(change_client_read(tool, &client))) {
        text_append(problem, "cannot join: ");
        text_append(problem, client.node.problem.sentence);
    } else if (await_membership(&client, config, problem) &&
               !is_twin(&client, self_of(config), problem)) {
        map = client.map;
        client.map = NULL;
        keep(config, map);
    }
    change_client_close(&client);
    return map;
}

/* A node goes by the map in its store, and by this one it would never look for the others. */
static bool would_serve_alone(const struct server_config *config, const struct cluster_map *kept,
                              struct buffer *problem) {
    struct cluster_map *stored = read_stored(config);
    bool would = stored != NULL && cluster_map_contents(stored)->member_count == 1 &&
                 (kept == NULL || cluster_map_contents(kept)->member_count == 1 ||
                  cluster_map_contents(kept)->version > cluster_map_contents(stored)->version);
    cluster_map_destroy(stored);
    if (would) {
        text_append(problem, "cannot join: ");
        text_append(problem, config->directory);
        text_append(problem, " is from a time when this node was the only member, so it would "
                             "serve as a second cluster. Move that directory away, and start "
                             "again: the node then fetches its data from the others");
    }
    return would;
}

/* Such a node needs no map from the others, who may all be down. `map` gets the one in its store,
 * unless its file describes the cluster. */
static bool is_founder_with_data(const struct server_config *config, struct cluster_map **map) {
    struct stopped_store stopped;
    struct buffer ignored = {0};
    bool has_data = stopped_store_open(&stopped, config->directory, false, &ignored);
    buffer_deinit(&ignored);
    if (!has_data)
        return false;
    has_data = stored_cluster_is_settled(&stopped);
    *map = has_data ? stored_map_read(&stopped) : NULL;
    stopped_store_close(&stopped);
    return *map != NULL || (has_data && config->is_founder && config->node.member_count > 1);
}

bool join_cluster(struct server_config *config, const struct cluster_access *access,
                  struct buffer *problem) {
    if (config->secrets.admits_no_peers) {
        text_append(problem, "cannot join: a node with `users` needs the cluster's `peer_secret`");
        return false;
    }
    struct cluster_map *map = join_read_kept(config);
    if (would_serve_alone(config, map, problem)) {
        cluster_map_destroy(map);
        return false;
    }
    if (map == NULL && is_founder_with_data(config, &map) && map == NULL)
        return true;
    if (map == NULL)
        map = ask_to_join(config, access, problem);
    if (map == NULL)
        return false;
    buffer_append(&config->map, cluster_map_bytes(map));
    config->node.map = buffer_bytes(&config->map);
    /* The settings of a cluster's birth. */
    config->cluster = strndup((const char *)cluster_map_contents(map)->cluster.data,
                              cluster_map_contents(map)->cluster.size);
    CHECK(config->cluster != NULL);
    config->node.cluster = bytes_of_text(config->cluster);
    config->node.partition_count = cluster_map_contents(map)->partition_count;
    cluster_map_destroy(map);
    return true;
}
