/* dunlin backup restore --node and --moved-to: one member of the original cluster.
 *
 * A member's folder is a checkpoint like any other. It lacks the partitions that the member has got
 * since. Other replicas send those, but keys with one replica have none: they lie in the folder of
 * their former owner, and are written through the client port once the node runs.
 */
#include "engine/data/slot.h"
#include "server/plan/change_plan.h"
#include "server/subcommand.h"
#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/backup_survey.h"
#include "server/tools/backup/cluster_clock.h"
#include "server/tools/backup/key_loader.h"
#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>

/* --- what has moved --------------------------------------------------------------------------- */

struct move {
    const struct map_contents *saved, *present;
    uint64_t member; /* its id */
};

static struct map_owners owners_of(const struct map_contents *map, uint32_t partition,
                                   struct key_scope key) {
    return map_owners_of(&map->partitions[partition].owners,
                         map_keyspace_at(map->keyspaces, map->keyspace_count, key));
}

/* A cluster with few hosts has fewer replicas than its keyspaces ask for. */
static uint32_t n_of(const struct map_contents *map, uint32_t partition, struct key_scope key) {
    return owners_of(map, partition, key).count;
}

static bool owns(const struct map_contents *map, uint64_t member, uint32_t partition,
                 struct key_scope key) {
    struct map_owners owners = owners_of(map, partition, key);
    for (uint32_t i = 0; i < owners.count; i++) {
        if (map->members[owners.members[i]].id == member)
            return true;
    }
    return false;
}

/* Whether the member is the key's only replica now, and was none in the backup. */
static bool has_moved(const struct move *move, uint32_t partition, struct key_scope key) {
    return n_of(move->present, partition, key) == 1 &&
           owns(move->present, move->member, partition, key) &&
           !owns(move->saved, move->member, partition, key);
}

/* A prefix stands for the keys of its keyspace. */
static bool has_moved_keyspace(const struct move *move, uint32_t partition,
                               const struct map_contents *map) {
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        struct key_scope keys = {map->keyspaces[i].prefix, SCOPE_DATABASE_0};
        for (; keys.database < SCOPE_DATABASES_END; keys.database++) {
            if (has_moved(move, partition, keys))
                return true;
        }
    }
    return false;
}

static uint32_t count_moved(const struct move *move) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < move->present->partition_count; i++)
        count +=
            has_moved_keyspace(move, i, move->present) || has_moved_keyspace(move, i, move->saved);
    return count;
}

/* Clusters that were founded from equal files differ only in their ids. So does a cluster that was
 * restored as a whole, whose operator may name its earlier backup. */
static bool is_of_cluster(const struct backup_index *index, const struct member_links *links,
                          const char *path) {
    if (index->cluster_id[0] == 0 || links->cluster_id[0] == 0 ||
        strcmp(index->cluster_id, links->cluster_id) == 0)
        return true;
    bool is_named = strcmp(index->path.text, path) == 0;
    (void)transfer_say("%s%s is of the cluster with the id %s, but this cluster has the id %s%s",
                       is_named ? "warning: " : "", index->path.text, index->cluster_id,
                       links->cluster_id, is_named ? "" : ": name the backup to restore it anyway");
    return is_named;
}

static bool find_move(struct move *move, const struct backup_index *index,
                      const struct cluster_map *present, const char *name) {
    *move = (struct move){.saved = cluster_map_contents(index->map),
                          .present = cluster_map_contents(present),
                          .member = hash64(bytes_of_text(name))};
    if (move->saved->birth != move->present->birth ||
        move->saved->partition_count != move->present->partition_count)
        return transfer_say("%s is the backup of another cluster", index->path.text);
    return cluster_map_find(present, move->member) != MAP_MEMBER_NONE ||
           transfer_say("the cluster has no member '%s'", name);
}

/* --- the keys that have moved ----------------------------------------------------------------- */

static bool load_moved(const struct move *move, struct backup_reader *reader,
                       struct member_links *links, struct transfer *progress) {
    struct key_loader *loader = key_loader_open(links, progress);
    if (loader == NULL)
        return false;
    key_loader_keep_existing(loader);
    struct backup_key key;
    enum backup_step step = BACKUP_END;
    bool is_done = true;
    while (is_done && (step = backup_reader_next(reader, &key)) == BACKUP_KEY) {
        uint16_t partition = partition_of_slot(slot_of_key(key.key), move->saved->partition_count);
        if (has_moved(move, partition, key_scope_of(full_key_split(key.key))))
            is_done = key_loader_restore(loader, &key);
    }
    is_done = step == BACKUP_END && key_loader_finish(loader);
    key_loader_close(loader);
    return is_done;
}

static int restore_moved(const struct move *move, const struct backup_index *index,
                         struct member_links *links) {
    struct cluster_clock clock;
    if (!cluster_clock_read(&clock, links))
        return EXIT_FAILED;
    struct backup_reader *reader = backup_reader_open(index, cluster_clock_now(&clock), NULL, 0);
    if (reader == NULL)
        return EXIT_FAILED;
    struct transfer progress = transfer_begin("restored", TRANSFER_KEYS, 0);
    progress.lacks_keys = !backup_reader_has_all_keys(reader);
    bool is_done = load_moved(move, reader, links, &progress);
    backup_reader_close(reader);
    transfer_end(&progress);
    if (is_done)
        printf("%s: restored %" PRIu64 " absent keys of %" PRIu32 " partitions that had moved\n",
               index->path.text, progress.done, count_moved(move));
    else
        (void)transfer_say("the restore failed; it is safe to run it again");
    return transfer_exit_code(&progress, is_done);
}

int backup_restore_moved(const struct backup_options *options) {
    struct backup_index index;
    struct member_links links = {0};
    struct move move;
    int code = EXIT_FAILED;
    if (backup_index_choose(&index, options->path) &&
        DRIVE(member_links_open(tool, &links, &options->common.access)) &&
        find_move(&move, &index, links.client.map, options->moved_to) &&
        is_of_cluster(&index, &links, options->path) &&
        (change_partitions_moving(move.present) == 0 ||
         transfer_say("partitions are moving: try again after `dunlin cluster commit --wait`")))
        code = backup_absence_exit_code(&index, restore_moved(&move, &index, &links));
    member_links_close(&links);
    backup_index_deinit(&index);
    return code;
}

/* --- the directory ---------------------------------------------------------------------------- */

static int restore_directory(const struct backup_options *options,
                             const struct backup_index *index) {
    const struct backup_checkpoint *checkpoint =
        backup_index_member(index, bytes_of_text(options->node));
    if (checkpoint == NULL) {
        (void)transfer_say("%s was down or had never started, so the backup has no data of it. "
                           "Start it empty, or restore it from an earlier backup",
                           options->node);
        return EXIT_FAILED;
    }
    struct transfer progress =
        transfer_begin("checked", TRANSFER_BYTES, backup_checkpoint_bytes(checkpoint));
    struct backup_gaps gaps = {0};
    bool has_changed = false;
    bool is_usable = backup_survey_all(index, (uint32_t)(checkpoint - index->checkpoints.items),
                                       &gaps, &progress, &has_changed);
    transfer_end(&progress);
    int code = EXIT_FAILED;
    /* The checkpoint's own map may be damaged. */
    if (is_usable)
        code = store_restore(backup_path_of(index->path.text, checkpoint->folder).text,
                             options->directory,
                             &(struct store_options){.salvages = true, .map = index->map});
    if (code == EXIT_DONE && backup_gaps_report(&gaps, index) > 0)
        code = EXIT_INCOMPLETE;
    backup_gaps_deinit(&gaps);
    return code;
}

static bool others_had_only_copies(const struct map_contents *map) {
    bool has_single = false;
    for (uint32_t i = 0; i < map->keyspace_count; i++)
        has_single = has_single || n_of(map, 0, keyspace_scope(&map->keyspaces[i])) == 1;
    return has_single && map->member_count > 1;
}

static void advise(const char *node) {
    (void)transfer_say("once %s runs, `dunlin backup restore BACKUP --moved-to %s --address "
                       "HOST:PORT` brings them back",
                       node, node);
}

/* A node that knows no other member waits for nobody, and takes a new cluster identity. */
static bool would_find_others(const struct move *move, const char *node) {
    return move->saved->member_count > 1 || move->present->member_count == 1 ||
           transfer_say("the backup is from a time when %s was the only member, so it would serve "
                        "as a second cluster. Start it on an empty directory with --join: it then "
                        "fetches its data from the others",
                        node);
}

static bool ask_what_moved(const struct backup_options *options, const struct backup_index *index,
                           uint32_t *moved) {
    struct member_links links;
    struct move move;
    bool is_known = DRIVE(member_links_open(tool, &links, &options->common.access)) &&
                    find_move(&move, index, links.client.map, options->node) &&
                    is_of_cluster(index, &links, options->path) &&
                    would_find_others(&move, options->node);
    *moved = is_known ? count_moved(&move) : 0;
    member_links_close(&links);
    return is_known;
}

static int restore_node(const struct backup_options *options, const struct backup_index *index) {
    uint32_t moved = 0;
    if (!backup_index_has_member(index, options->node)) {
        (void)transfer_say("if it has joined since, start it empty. It then lacks only keys with "
                           "one replica");
        advise(options->node);
        return EXIT_FAILED;
    }
    if (options->has_address && !ask_what_moved(options, index, &moved))
        return EXIT_FAILED;
    int code = restore_directory(options, index);
    if (code == EXIT_FAILED)
        return code;
    backup_warn_of_tokens(index, "if you restore most replicas of a key, ");
    if (moved > 0) {
        (void)transfer_say("warning: %s lacks the keys with one replica of %" PRIu32 " partitions "
                           "that have moved to it since the backup",
                           options->directory, moved);
        advise(options->node);
        return EXIT_INCOMPLETE;
    }
    if (!options->has_address && others_had_only_copies(cluster_map_contents(index->map))) {
        (void)transfer_say("warning: if partitions have moved to %s since the backup, %s lacks "
                           "their keys with one replica",
                           options->node, options->directory);
        advise(options->node);
    }
    return code;
}

int backup_restore_node(const struct backup_options *options) {
    struct backup_index index;
    int code =
        backup_index_choose(&index, options->path) ? restore_node(options, &index) : EXIT_FAILED;
    code = backup_absence_exit_code(&index, code);
    backup_index_deinit(&index);
    return code;
}
