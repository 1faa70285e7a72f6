/* dunlin backup restore, into a running cluster.
 *
 * A cluster is restored by writing the backup's keys into a new one. So that one has an identity,
 * addresses, members and partitions of its own, and nothing ties it to the original.
 */
#include "server/subcommand.h"
#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/cluster_clock.h"
#include "server/tools/backup/key_loader.h"
#include "server/tools/backup/restore_keyspaces.h"
#include "server/tools/backup/restore_needs.h"

#include <inttypes.h>

/* `keys_held` counts expired keys too, until they are removed. */
static bool holds_keys(struct member_links *links) {
    bool holds = false;
    for (struct member_link *link = links->items; !holds && link < links->items + links->count;
         link++) {
        if (link->is_absent || link->info.keys_held.number == 0)
            continue;
        redisReply *live = client_ask(&link->node, "INFO keyspace");
        holds = live == NULL || live->str == NULL || strstr(live->str, ":keys=") != NULL;
        freeReplyObject(live);
    }
    return holds;
}

static bool may_write(const struct backup_options *options, struct cluster_clock *clock) {
    struct member_links links;
    bool may = DRIVE(member_links_open(tool, &links, &options->common.access)) &&
               (DRIVE(member_links_connect_all(tool, &links)) ||
                transfer_say("a restore begins only while all members answer, so nothing was "
                             "restored: start those that are down")) &&
               cluster_clock_read(clock, &links);
    if (may && !options->overwrites && holds_keys(&links))
        may = transfer_say("the cluster holds keys already, so nothing was restored: restore into "
                           "an empty one. --overwrite replaces the keys that the backup has and "
                           "leaves all others");
    member_links_close(&links);
    return may;
}

static bool load(struct backup_reader *reader, struct member_links *links,
                 struct transfer *progress) {
    struct key_loader *loader = key_loader_open(links, progress);
    if (loader == NULL)
        return false;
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
    bool is_done = DRIVE(member_links_open(tool, &links, &options->common.access)) &&
                   load(reader, &links, &progress);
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
    bool is_ready = backup_index_choose(&index, options->path);
    for (uint32_t i = 0; is_ready && i < options->without_count; i++)
        is_ready = backup_index_has_member(&index, options->without[i]);
    struct backup_reader *reader = NULL;
    struct cluster_clock clock;
    if (is_ready && may_write(options, &clock) && key_loader_await_cluster(&options->common.access))
        reader = backup_reader_open(&index, cluster_clock_now(&clock), options->without,
                                    options->without_count);
    int code = EXIT_FAILED;
    if (reader != NULL) {
        if (options->without_count > 0)
            (void)transfer_say("warning: what only the members left out had is not restored");
        const struct map_contents *saved = cluster_map_contents(index.map);
        if ((options->is_partial || restore_needs_are_met(options, saved, reader)) &&
            restore_keyspaces(options, saved))
            code = backup_absence_exit_code(&index, restore_keys(options, &index, reader));
        backup_reader_close(reader);
    }
    backup_index_deinit(&index);
    return code;
}
