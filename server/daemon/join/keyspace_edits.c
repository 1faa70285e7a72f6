#include "server/daemon/join/keyspace_edits.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_codec.h"
#include "engine/node/core/keyspaces.h"
#include "server/daemon/join/founders_maps.h"
#include "server/daemon/join/join.h"
#include "server/daemon/join/map_copy.h"
#include "server/files/empty_directory.h"
#include "server/files/whole_file.h"
#include "server/plan/change_keyspace.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>

#define REMEMBERED_NAME "keyspaces"

struct keyspace_list {
    struct keyspace_config items[NODE_KEYSPACES_MAX];
    uint32_t count;
};

static const char *name_file(const struct server_config *config, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/" REMEMBERED_NAME, config->directory);
    return path;
}

/* --- lists ------------------------------------------------------------------------------------ */

static struct keyspace_list list_of(const struct keyspace_config *keyspaces, uint32_t count,
                                    bool is_for_founding) {
    struct keyspace_list list = {0};
    for (uint32_t i = 0; i < count; i++) {
        if (keyspaces[i].new_clusters_only && !is_for_founding)
            continue;
        list.items[list.count] = keyspaces[i];
        list.items[list.count++].new_clusters_only = false;
    }
    return list;
}

/* What the file means in a cluster of this version. */
static struct keyspace_list in_force(const struct node_config *config, uint32_t version) {
    struct keyspace_list list = {.count = config->keyspace_count};
    if (version >= PROTOCOL_DEFAULTS)
        memcpy(list.items, config->keyspaces, list.count * sizeof *list.items);
    else
        list.count = keyspaces_of_old_cluster(config->keyspaces, list.count,
                                              config->omits_keyspaces, list.items);
    return list;
}

static struct keyspace_list list_of_file(const struct node_config *config, uint32_t version,
                                         bool is_for_founding) {
    struct keyspace_list all = in_force(config, version);
    return list_of(all.items, all.count, is_for_founding);
}

static const struct keyspace_config *find(const struct keyspace_list *list,
                                          const struct keyspace_config *like) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (keyspace_compare(&list->items[i], like) == 0)
            return &list->items[i];
    }
    return NULL;
}

static bool has(const struct keyspace_list *list, const struct keyspace_config *keyspace) {
    const struct keyspace_config *found = find(list, keyspace);
    return found != NULL && keyspace_configs_are_equal(found, keyspace);
}

static const struct keyspace_config *enclosing(const struct keyspace_list *list,
                                               const struct keyspace_config *keyspace) {
    return map_keyspace_at(list->items, list->count, keyspace_scope(keyspace));
}

/* --- the file --------------------------------------------------------------------------------- */

/* Returns the cluster's version at that time. 0: nothing is remembered. */
static uint32_t decode(struct bytes bytes, struct map_contents *remembered) {
    struct reader reader = reader_of(bytes);
    uint32_t version = reader_u32(&reader);
    if (!map_keyspaces_decode(&reader, remembered))
        return 0;
    uint32_t check = checksum32(bytes_slice(bytes, 0, bytes.size - reader.left));
    return reader_u32(&reader) == check && reader_finished(&reader) ? version : 0;
}

void keyspace_edits_remember(const struct server_config *config, const struct node *node,
                             bool *is_remembered) {
    uint32_t version = node_cluster_version(node);
    if (*is_remembered || version == 0 || node_phase(node) != NODE_SERVING)
        return;
    *is_remembered = true;
    char path[PATH_MAX];
    struct buffer now = {0}, found = {0};
    buffer_put_u32(&now, version);
    struct keyspace_list file = in_force(&config->node, version);
    map_keyspaces_encode(file.items, file.count, &now);
    buffer_put_u32(&now, checksum32(buffer_bytes(&now)));
    bool is_there = whole_file_read(name_file(config, path), &found) &&
                    bytes_equal(buffer_bytes(&found), buffer_bytes(&now));
    if (!is_there && !whole_file_replace(path, buffer_bytes(&now), 0640))
        note_report(NOTE_WARNING, "cannot write %s: %s", path, strerror(errno));
    buffer_deinit(&now);
    buffer_deinit(&found);
}

/* --- comparing -------------------------------------------------------------------------------- */

static bool has_name(const struct keyspace_list *list, struct bytes name) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (bytes_equal(list->items[i].name, name))
            return true;
    }
    return false;
}

static void append_free_name_command(const struct keyspace_list *cluster,
                                     const struct keyspace_config *present, struct buffer *to) {
    char name[sizeof "former" + 2];
    struct keyspace_config renamed = *present;
    for (uint32_t i = 1; has_name(cluster, renamed.name); i++) {
        (void)snprintf(name, sizeof name, "former%u", i % 100);
        renamed.name = bytes_of_text(name);
    }
    change_keyspace_append_command(present, &renamed, to);
}

/* A command implies what `strict` needs, also where a file's entry does not. */
static struct keyspace_config as_commanded(const struct keyspace_config *entry) {
    struct keyspace_config config = *entry;
    if (config.strict && config.omits_dw)
        config.dw = config.w;
    config.sloppy &= !(config.strict && config.omits_sloppy);
    return config;
}

static void explain(const struct keyspace_list *cluster, const struct keyspace_config *wanted,
                    const char *what, struct buffer *to) {
    append_format(to,
                  "keyspaces: '%.*s' %s. Files only found a cluster, and this command changes "
                  "it: `",
                  (int)wanted->name.size, (const char *)wanted->name.data, what);
    for (uint32_t i = 0; i < cluster->count; i++) {
        const struct keyspace_config *other = &cluster->items[i];
        if (!bytes_equal(other->name, wanted->name) || keyspace_compare(other, wanted) == 0)
            continue;
        /* A keyspace keeps its keys, so it must first give its name up. */
        append_free_name_command(cluster, other, to);
        text_append(to, "`, with your --address. Then ask again for the next step");
        return;
    }
    change_keyspace_append_command(enclosing(cluster, wanted), wanted, to);
    text_append(to, "`, with your --address");
}

/* No command removes a keyspace. The nearest thing is to give it the enclosing one's settings. */
static bool allows_removal(const struct keyspace_list *cluster, const struct keyspace_list *file,
                           const struct keyspace_config *removed, bool has_first_map,
                           struct buffer *problem) {
    const struct keyspace_config *present = find(cluster, removed);
    if (present == NULL)
        return true;
    struct keyspace_config wanted = *enclosing(file, removed);
    wanted.name = present->name;
    wanted.prefix = present->prefix;
    wanted.database = present->database;
    if (!keyspace_configs_are_equal(present, &wanted))
        explain(cluster, &wanted, "has left the file, but the cluster still has it", problem);
    else if (has_first_map)
        append_format(problem, "keyspaces: '%.*s' has left the file, but cannot be removed",
                      (int)wanted.name.size, (const char *)wanted.name.data);
    return problem->size == 0;
}

/* `before` and `as_before` are in the terms of the version at the last start, the other two in
 * those of the cluster's. */
static bool allows_edits(const struct keyspace_list *cluster, const struct keyspace_list *before,
                         const struct keyspace_list *file, const struct keyspace_list *as_before,
                         bool has_first_map, struct buffer *problem) {
    for (uint32_t i = 0; i < as_before->count; i++) {
        struct keyspace_config wanted = as_commanded(&file->items[i]);
        if (has(before, &as_before->items[i]) || has(cluster, &file->items[i]) ||
            has(cluster, &wanted))
            continue;
        explain(cluster, &wanted, "was edited, and differs from the cluster's", problem);
        return false;
    }
    for (uint32_t i = 0; i < before->count; i++) {
        if (find(file, &before->items[i]) == NULL &&
            !allows_removal(cluster, file, &before->items[i], has_first_map, problem))
            return false;
    }
    return true;
}

/* Without a memory, nobody knows whether the file or the map has changed. But a map never loses a
 * keyspace, so an entry that it lacks has never been in force. */
static void warn_of_ignored(const struct keyspace_list *cluster, const struct keyspace_list *file,
                            bool remembers) {
    for (uint32_t i = 0; i < file->count; i++) {
        const struct keyspace_config *entry = &file->items[i];
        struct keyspace_config wanted = as_commanded(entry);
        if (has(cluster, entry) || has(cluster, &wanted) ||
            (remembers && find(cluster, entry) != NULL))
            continue;
        struct buffer line = {0};
        explain(cluster, &wanted, "is not in force as the file has it", &line);
        note_report(NOTE_WARNING, "%.*s", (int)line.size, (const char *)line.data);
        buffer_deinit(&line);
    }
}

/* Null while the cluster has its first map. */
static struct cluster_map *read_map(const struct server_config *config) {
    struct buffer bytes = {0}, ignored = {0};
    struct cluster_map *map = map_copy_read(&(struct map_copy){0}, config, &bytes)
                                  ? cluster_map_decode(buffer_bytes(&bytes), &ignored)
                                  : join_read_kept(config);
    buffer_deinit(&bytes);
    buffer_deinit(&ignored);
    return map;
}

/* What a node has in its directory. */
struct memory {
    uint32_t version; /* of the cluster at that time. 0: nothing is remembered. */
    struct map_contents contents;
};

/* An older cluster would ignore the setting, also after its version is raised. */
static bool names_no_home(const struct node_config *config, struct buffer *why) {
    for (uint32_t i = 0; i < config->keyspace_count; i++) {
        if (config->keyspaces[i].home.size == 0)
            continue;
        append_format(why,
                      "keyspaces[%u].home: needs the cluster's version 14. Run `dunlin cluster "
                      "upgrade`, and then set it with `dunlin cluster keyspace`",
                      i);
        return false;
    }
    return true;
}

/* `map` is the cluster's, or null if only the memory tells of a first one. */
static bool agrees(const struct node_config *config, const struct memory *memory,
                   const struct map_contents *map, bool is_first, struct buffer *why) {
    uint32_t version = memory->version == 0 && is_first && map ? map->protocol : memory->version;
    bool is_old = memory->version != 0 && memory->version < PROTOCOL_DEFAULTS &&
                  (map == NULL || map->protocol < PROTOCOL_DEFAULTS);
    if (is_old && !names_no_home(config, why))
        return false;
    struct keyspace_list before =
        list_of(memory->contents.keyspaces, memory->contents.keyspace_count, is_first);
    struct keyspace_list as_before = list_of_file(config, version, is_first);
    struct keyspace_list file =
        is_first ? as_before : list_of_file(config, map->protocol, is_first);
    struct keyspace_list cluster = before;
    if (map != NULL) {
        uint32_t count;
        const struct keyspace_config *targets = map_target_keyspaces(map, &count);
        cluster = list_of(targets, count, true);
    }
    if (version != 0 &&
        !allows_edits(&cluster, is_first ? &cluster : &before, &file, &as_before, is_first, why))
        return false;
    if (!is_first && !config->omits_keyspaces)
        warn_of_ignored(&cluster, &file, version != 0);
    return true;
}

/* The memory is not the last word while the node has its first map. The cluster may have changed
 * without this node, and release 0.9 runs without keeping the memory. */
static bool agrees_with_founders(const struct server_config *config, const struct memory *memory,
                                 struct buffer *why) {
    bool is_remembered = agrees(&config->node, memory, NULL, true, why);
    if ((is_remembered && memory->version >= PROTOCOL_DEFAULTS) ||
        !directory_has_entries(config->directory))
        return is_remembered;
    struct founders_maps maps = founders_maps_ask(config);
    bool does_agree = is_remembered && maps.count == 0;
    for (uint32_t i = 0; i < maps.count && !does_agree; i++) {
        buffer_clear(why);
        const struct map_contents *map = cluster_map_contents(maps.items[i]);
        does_agree = agrees(&config->node, memory, map, map->version == 1, why);
    }
    founders_maps_deinit(&maps);
    return does_agree;
}

/* A cluster that was founded with such an entry needs it in its members' files. */
static bool has_plain_prefixes(const struct server_config *config, struct buffer *problem) {
    for (uint32_t i = 0; i < config->node.keyspace_count; i++) {
        struct buffer line = {0};
        bool is_plain = change_keyspace_may_add(&config->node.keyspaces[i], &line);
        bool is_refused =
            !is_plain && config->join.count == 0 && !directory_has_entries(config->directory);
        if (is_refused)
            append_format(problem, "keyspaces[%u].%.*s", i, (int)line.size,
                          (const char *)line.data);
        else if (!is_plain)
            note_report(
                NOTE_WARNING,
                "keyspaces[%u].%.*s in a new keyspace, which `dunlin cluster keyspace` adds", i,
                (int)line.size, (const char *)line.data);
        buffer_deinit(&line);
        if (is_refused)
            return false;
    }
    return true;
}

/* A founder that has lost its disk founds nothing while another one answers. */
static bool would_found(const struct server_config *config) {
    if (config->join.count > 0 || directory_has_entries(config->directory))
        return false;
    struct founders_maps maps = founders_maps_ask(config);
    bool is_alone = maps.count == 0;
    founders_maps_deinit(&maps);
    return is_alone;
}

/* A cluster of release 0.9 may have keyspaces that contradict their `strict`, and still starts. */
static bool founds_only_sound_keyspaces(const struct server_config *config,
                                        struct buffer *problem) {
    struct setting_problem wrong = {0};
    uint32_t i = 0;
    while (i < config->node.keyspace_count &&
           keyspace_strict_is_sound(&config->node.keyspaces[i], &wrong))
        i++;
    bool is_refused = i < config->node.keyspace_count && would_found(config);
    if (is_refused)
        append_format(problem, "keyspaces[%u].%s: %.*s", i, wrong.key, (int)wrong.why.size,
                      (const char *)wrong.why.data);
    buffer_deinit(&wrong.why);
    return !is_refused;
}

bool keyspace_edits_are_allowed(const struct server_config *config, struct buffer *problem) {
    if (!has_plain_prefixes(config, problem) || !founds_only_sound_keyspaces(config, problem))
        return false;
    char path[PATH_MAX];
    struct buffer bytes = {0}, why = {0};
    struct memory memory = {0};
    if (whole_file_read(name_file(config, path), &bytes))
        memory.version = decode(buffer_bytes(&bytes), &memory.contents);
    struct cluster_map *map = read_map(config);
    bool are_allowed = map != NULL
                           ? agrees(&config->node, &memory, cluster_map_contents(map), false, &why)
                           : agrees_with_founders(config, &memory, &why);
    if (!are_allowed)
        append_format(
            problem,
            "%.*s. This node starts if you undo the edit, or once its cluster agrees with "
            "the file",
            (int)why.size, (const char *)why.data);
    cluster_map_destroy(map);
    map_contents_deinit(&memory.contents);
    buffer_deinit(&bytes);
    buffer_deinit(&why);
    return are_allowed;
}
