/* dunlin backup restore: into a running cluster, or into the directory of one node.
 *
 * A cluster is restored by writing the backup's keys into a new one. So that one has an identity,
 * addresses, members and partitions of its own, and nothing ties it to the original.
 */
#include "engine/cluster/cluster_map_change.h"
#include "engine/cluster/cluster_map_keyspaces.h"
#include "engine/cluster/cluster_map_text.h"
#include "server/subcommand.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/key_loader.h"
#include "server/tools/cluster/change_stage.h"
#include "server/tools/cluster/change_wait.h"
#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>

static bool is_member(const struct backup_index *index, const char *name) {
    return cluster_map_find(index->map, hash64(bytes_of_text(name))) != MAP_MEMBER_NONE ||
           transfer_say("%s has no member '%s'", index->path.text, name);
}

/* --- keyspaces -------------------------------------------------------------------------------- */

static bool has_keyspace(const struct map_contents *map, const struct map_keyspace *wanted) {
    uint32_t count;
    const struct map_keyspace *keyspaces = map_target_keyspaces(map, &count);
    return map_keyspaces_are_equal(map_keyspace_of(keyspaces, count, wanted->prefix), wanted);
}

static struct cluster_map *stage_keyspace(const struct cluster_map *map, const void *wanted,
                                          struct buffer *problem) {
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = *(const struct map_keyspace *)wanted};
    return cluster_map_stage(map, &change, problem);
}

static struct cluster_map *commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    (void)wanted;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_commit(map, problem);
}

static bool stage_keyspaces(struct change_client *client, const struct map_contents *saved) {
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        if (has_keyspace(cluster_map_contents(client->map), &saved->keyspaces[i]))
            continue;
        struct buffer text = {0};
        map_describe_keyspace(&saved->keyspaces[i], &text);
        (void)transfer_say("restoring keyspace %.*s", (int)text.size, (const char *)text.data);
        buffer_deinit(&text);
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
        (void)transfer_say("%s", client.problem.sentence);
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
    while (step == BACKUP_KEY &&
           key_loader_put(loader, key.key, key.values, key.deadlines, key.value_count))
        step = backup_reader_next(reader, &key);
    bool is_done = step == BACKUP_END && key_loader_finish(loader);
    key_loader_close(loader);
    return is_done;
}

static int restore_keys(const struct backup_options *options, const struct backup_index *index,
                        struct backup_reader *reader) {
    struct transfer progress = transfer_begin("restored", TRANSFER_KEYS, index->keys);
    struct member_links links;
    bool is_done =
        member_links_open(&links, &options->common.access) && load(reader, &links, &progress);
    member_links_close(&links);
    transfer_end(&progress);
    if (is_done)
        printf("%s: restored %" PRIu64 " keys in %.1f s\n", index->path.text, progress.done,
               transfer_seconds(&progress));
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
        is_ready = is_member(&index, options->without[i]);
    struct backup_reader *reader = NULL;
    if (is_ready && may_write(options) && key_loader_await_cluster(&options->common.access))
        reader = backup_reader_open(&index, options->without, options->without_count);
    int code = EXIT_FAILED;
    if (reader != NULL) {
        if (options->without_count > 0)
            (void)transfer_say("warning: what only the members left out had is not restored");
        if (options->keeps_keyspaces ||
            restore_keyspaces(&options->common.access, cluster_map_contents(index.map)))
            code = restore_keys(options, &index, reader);
        backup_reader_close(reader);
    }
    backup_index_deinit(&index);
    return code;
}

/* --- one node --------------------------------------------------------------------------------- */

/* A member's folder is a checkpoint like any other. */
int backup_restore_node(const struct backup_options *options) {
    struct backup_index index;
    int code = EXIT_FAILED;
    if (backup_index_find(&index, options->path) && is_member(&index, options->node)) {
        char folder[BACKUP_FOLDER_SIZE];
        backup_folder_of(bytes_of_text(options->node), folder);
        const struct backup_checkpoint *checkpoint = backup_index_checkpoint(&index, folder);
        if (checkpoint == NULL)
            (void)transfer_say("%s had never started, so the backup has no data of it",
                               options->node);
        else if (backup_check_files(&index, checkpoint, NULL))
            code = store_restore(backup_path_of(index.path.text, folder).text, options->directory,
                                 &(struct store_options){0});
    }
    backup_index_deinit(&index);
    return code;
}
