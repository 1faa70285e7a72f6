/* dunlin backup restore, into a running cluster.
 *
 * A cluster is restored by writing the backup's keys into a new one. So that one has an identity,
 * addresses, members and partitions of its own, and nothing ties it to the original.
 */
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_keyspaces.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/subcommand.h"
#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/key_loader.h"
#include "server/tools/cluster/change/change_stage.h"
#include "server/tools/cluster/change/change_wait.h"

#include <inttypes.h>

/* --- keyspaces -------------------------------------------------------------------------------- */

static bool has_keyspace(const struct map_contents *map, const struct keyspace_config *wanted) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    return keyspace_configs_are_equal(map_keyspace_at(keyspaces, count, keyspace_scope(wanted)),
                                      wanted);
}

static struct cluster_map *stage_keyspace(const struct cluster_map *map, const void *wanted,
                                          struct buffer *problem) {
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = *(const struct keyspace_config *)wanted};
    return cluster_map_stage(map, &change, problem);
}

static struct cluster_map *commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    (void)wanted;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_commit(map, problem);
}

/* As when the backup is that of a lone node. */
static void warn_of_fewer_replicas(const struct map_contents *map,
                                   const struct keyspace_config *saved) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    const struct keyspace_config *own = map_keyspace_at(keyspaces, count, keyspace_scope(saved));
    if (saved->n >= own->n)
        return;
    struct buffer name = {0};
    text_append_quoted(&name, saved->name, MAP_TEXT_MAX);
    (void)transfer_say("warning: the backup lowers keyspace %.*s from n = %u to n = %u. Raise it "
                       "again with `dunlin cluster keyspace`; --keep-keyspaces would have kept it",
                       (int)name.size, (const char *)name.data, own->n, saved->n);
    buffer_deinit(&name);
}

static bool stage_keyspaces(struct change_client *client, const struct map_contents *saved) {
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        if (has_keyspace(cluster_map_contents(client->map), &saved->keyspaces[i]))
            continue;
        struct buffer text = {0};
        map_describe_keyspace(&saved->keyspaces[i], &text);
        (void)transfer_say("restoring keyspace %.*s", (int)text.size, (const char *)text.data);
        buffer_deinit(&text);
        warn_of_fewer_replicas(cluster_map_contents(client->map), &saved->keyspaces[i]);
        if (!change_client_edit(client, stage_keyspace, &saved->keyspaces[i]))
            return false;
    }
    return true;
}

static bool restore_keyspaces(const struct cluster_access *access,
                              const struct map_contents *saved) {
    struct change_client client = {.access = access};
    bool is_done = change_client_read(&client);
    if (is_done && cluster_map_contents(client.map)->staged_count > 0) {
        change_client_close(&client);
        return transfer_say("the cluster has planned changes: commit or cancel them first");
    }
    is_done = is_done && stage_keyspaces(&client, saved) &&
              change_client_edit(&client, commit, NULL) &&
              change_wait(&client, (struct duration){0});
    if (!is_done) {
        (void)transfer_say("%s", client.node.problem.sentence);
        (void)transfer_say("no key was restored. With --keep-keyspaces the cluster keeps its own "
                           "keyspaces");
        if (client.map != NULL && cluster_map_contents(client.map)->staged_count > 0)
            (void)change_client_edit(&client, change_cancel, NULL);
    }
    change_client_close(&client);
    return is_done;
}

/* --- a cluster -------------------------------------------------------------------------------- */

static bool may_write(const struct backup_options *options) {
    struct member_links links;
    bool may =
        member_links_open(&links, &options->common.access) && member_links_connect_all(&links);
    if (may && !options->overwrites && member_links_sum(&links, "keys_held") > 0)
        may = transfer_say("the cluster holds keys already, so nothing was restored: restore into "
                           "an empty one. --overwrite replaces the keys that the backup has and "
                           "leaves all others");
    member_links_close(&links);
    return may;
}

static bool load(struct backup_reader *reader, struct member_links *links,
                 struct transfer *progress) {
    struct key_loader *loader = key_loader_open(links, progress);
    struct backup_key key;
    enum backup_step step = backup_reader_next(reader, &key);
    while (step == BACKUP_KEY && key_loader_restore(loader, &key))
        step = backup_reader_next(reader, &key);
    bool is_done = step == BACKUP_END && key_loader_finish(loader);
    key_loader_close(loader);
    return is_done;
}

void backup_warn_of_tokens(const struct backup_index *index, const char *when) {
    const struct map_contents *map = cluster_map_contents(index->map);
    bool has_locks = false;
    for (uint32_t i = 0; i < map->keyspace_count; i++)
        has_locks |= map->keyspaces[i].linearizable;
    if (has_locks)
        (void)transfer_say("warning: %slocks and fencing tokens are back at the time of the "
                           "backup. Before applications start, stop the former holders, and raise "
                           "each token with INCRBY above any that was used",
                           when);
}

static int restore_keys(const struct backup_options *options, const struct backup_index *index,
                        struct backup_reader *reader) {
    struct transfer progress = transfer_begin("restored", TRANSFER_KEYS, index->keys);
    progress.lacks_keys = !backup_reader_has_all_keys(reader);
    struct member_links links;
    bool is_done =
        member_links_open(&links, &options->common.access) && load(reader, &links, &progress);
    member_links_close(&links);
    transfer_end(&progress);
    if (is_done)
        printf("%s: restored %" PRIu64 " keys in %.1f s\n", index->path.text, progress.done,
               transfer_seconds(&progress));
    backup_warn_of_tokens(index, "");
    int code = transfer_exit_code(&progress, is_done);
    if (code != EXIT_DONE)
        (void)transfer_say("the cluster holds only a part of the backup: remove the cause, then "
                           "run this again with --overwrite");
    return code;
}

int backup_restore_cluster(const struct backup_options *options) {
    struct backup_index index;
    bool is_ready = backup_index_find(&index, options->path);
    for (uint32_t i = 0; is_ready && i < options->without_count; i++)
        is_ready = backup_index_has_member(&index, options->without[i]);
    struct backup_reader *reader = NULL;
    if (is_ready && may_write(options) && key_loader_await_cluster(&options->common.access))
        reader = backup_reader_open(&index, options->without, options->without_count);
    int code = EXIT_FAILED;
    if (reader != NULL) {
        if (options->without_count > 0)
            (void)transfer_say("warning: what only the members left out had is not restored");
        if (options->keeps_keyspaces ||
            restore_keyspaces(&options->common.access, cluster_map_contents(index.map)))
            code = backup_absence_exit_code(&index, restore_keys(options, &index, reader));
        backup_reader_close(reader);
    }
    backup_index_deinit(&index);
    return code;
}
