#include "server/daemon/join/old_directory.h"

#include "engine/base/text.h"
#include "engine/cluster/peer_message.h"
#include "server/files/whole_file.h"
#include "server/offline/stored_map.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

struct directory_age {
    uint32_t version; /* 0: the directory needs no migration */
    bool is_restored, has_first_map;
};

static const char *name_request(const struct server_config *config, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/migrate", config->directory);
    return path;
}

static struct directory_age find_age(const struct stopped_store *stopped) {
    struct found_manifest manifest;
    stopped_store_manifest(stopped, &manifest);
    const struct manifest_facts *facts = &manifest.state.facts;
    struct directory_age age = {.is_restored = facts->rolled_back || facts->repaired};
    uint32_t version = stored_formats_cluster_version(buffer_bytes(&facts->formats));
    if (manifest.finding == MANIFEST_HOLDS && version != 0 && version < PEER_PROTOCOL_OLDEST) {
        struct cluster_map *map = stored_map_read(stopped);
        /* A repair that had no manifest to go by leaves no list of formats. */
        age.version = facts->repaired && facts->formats.size == 0 ? 0 : version;
        age.has_first_map = map == NULL || cluster_map_contents(map)->version == 1;
        cluster_map_destroy(map);
    }
    manifest_state_deinit(&manifest.state);
    return age;
}

/* Under the first map, keyspaces come from the file. An entry that the old version has ignored
 * would come into force node by node, without the changeover that makes this safe. */
static bool keyspaces_stay(const struct server_config *config, struct directory_age age,
                           struct buffer *problem) {
    if (!age.has_first_map || config->node.omits_keyspaces || config->join.count > 0)
        return true;
    for (uint32_t i = 0; i < config->node.keyspace_count; i++) {
        const struct keyspace_config *keyspace = &config->node.keyspaces[i];
        bool is_ignored = keyspace->new_clusters_only && age.version < PROTOCOL_LIFETIMES;
        if (!is_ignored && !(keyspace->linearizable && age.version < PROTOCOL_NOTICES))
            continue;
        append_format(problem,
                      "%s is at cluster version %u, which ignores %s of the keyspace '%.*s'. "
                      "Remove %s from the file of every node, and add it after the upgrade with "
                      "`dunlin cluster keyspace`",
                      config->directory, age.version, is_ignored ? "the entry" : "`linearizable`",
                      (int)keyspace->name.size, (const char *)keyspace->name.data,
                      is_ignored ? "that entry" : "that setting");
        return false;
    }
    return true;
}

/* Release 0.9 left this file with the data of a cluster that it had founded by mistake. */
static bool is_of_second_cluster(const struct server_config *config, struct buffer *problem) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/must-join", config->directory);
    if (access(path, F_OK) != 0)
        return false;
    append_format(problem,
                  "%s has what this node stored alone, after it had lost its disk. Move that "
                  "directory away, and add `join: HOST:PORT` with another member to the node's "
                  "file. Only if it is to be a cluster of its own, delete %s",
                  config->directory, path);
    return true;
}

bool old_directory_may_start(const struct server_config *config, struct buffer *problem) {
    if (is_of_second_cluster(config, problem))
        return false;
    struct stopped_store stopped;
    struct buffer ignored = {0};
    bool is_open = stopped_store_open(&stopped, config->directory, false, &ignored);
    buffer_deinit(&ignored);
    if (!is_open)
        return true;
    struct directory_age age = find_age(&stopped);
    stopped_store_close(&stopped);
    char path[PATH_MAX];
    if (age.version == 0)
        return true;
    if (age.is_restored || access(name_request(config, path), F_OK) == 0)
        return keyspaces_stay(config, age, problem);
    append_format(problem,
                  "%s is at cluster version %u, and this program needs %d. Nothing has changed. "
                  "To upgrade while the cluster serves, run release 0.9 on all nodes and its "
                  "`dunlin cluster upgrade` first. Or stop all nodes, run this command once with "
                  "--migrate on each, as the node's user, and start them. There is no way back "
                  "from that",
                  config->directory, age.version, PEER_PROTOCOL_OLDEST);
    return false;
}

int old_directory_request_migration(const struct server_config *config, struct buffer *problem) {
    struct stopped_store stopped;
    if (!stopped_store_open(&stopped, config->directory, false, problem))
        return EXIT_FAILED;
    struct directory_age age = find_age(&stopped);
    char path[PATH_MAX];
    int code = EXIT_DONE;
    if (age.version == 0) {
        printf("%s needs no migration\n", config->directory);
    } else if (!keyspaces_stay(config, age, problem)) {
        code = EXIT_USAGE;
    } else if (whole_file_replace(name_request(config, path), bytes_of_text(""), 0640)) {
        printf("%s: the next start migrates it from cluster version %u; now start the node "
               "without --migrate\n",
               config->directory, age.version);
    } else {
        append_format(problem, "cannot write %s: %s", path, strerror(errno));
        code = EXIT_FAILED;
    }
    stopped_store_close(&stopped);
    return code;
}
