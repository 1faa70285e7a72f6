/* dunlin backup list and dunlin backup verify: neither needs a cluster. */
#include "engine/base/text.h"
#include "server/plan/amounts.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

static json_t *describe(const char *path, const char *state, const struct backup_index *index) {
    json_t *backup = JSON_OBJECT_OF({"path", json_of_text(path)}, {"state", json_of_text(state)});
    if (index->map == NULL)
        return backup;
    const struct map_contents *map = cluster_map_contents(index->map);
    (void)json_extend(backup,
                      JSON_FIELDS({"cluster", json_of_bytes(map->cluster)},
                                  {"cluster_id", json_of_text(index->cluster_id)},
                                  {"began", json_of_count(index->began)},
                                  {"map_version", json_of_count(map->version)},
                                  {"members", json_of_count(map->member_count)},
                                  {"keys", json_of_count(index->keys)},
                                  {"bytes", json_of_count(backup_index_stored_bytes(index))}));
    return backup_absence_describe(index, backup);
}

static void print_row(const char *path, const char *state, const struct backup_index *index) {
    printf("%-22s %-10s", strrchr(path, '/') + 1, state);
    if (index->map != NULL) {
        const struct map_contents *map = cluster_map_contents(index->map);
        char began[32] = "";
        time_t seconds = (time_t)index->began;
        struct tm parts;
        if (gmtime_r(&seconds, &parts) != NULL)
            (void)strftime(began, sizeof began, "%Y-%m-%d %H:%M:%S", &parts);
        struct buffer name = {0};
        text_append_quoted(&name, map->cluster, MAP_NAME_MAX);
        printf(" %-19s %7" PRIu32 " %12" PRIu64 " %10s  %.*s", began, map->member_count,
               index->keys, amount_of_bytes(backup_index_stored_bytes(index)).text, (int)name.size,
               (const char *)name.data);
        buffer_deinit(&name);
        backup_absence_print(index);
    }
    putchar('\n');
}

/* As far as that shows without reading the tables. It names the first fault of each folder. */
static bool is_whole(const struct backup_index *index) {
    bool has_all =
        backup_index_warn_of_loss(index) &&
        (index->lacking == 0 ||
         transfer_say("%s lacks keys of which no replica had a sound copy", index->path.text));
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        const struct backup_checkpoint *checkpoint = &index->checkpoints.items[i];
        struct backup_path folder = backup_path_of(index->path.text, checkpoint->folder);
        uint32_t found = 0;
        while (found < checkpoint->files.count &&
               backup_check_size(folder.text, &checkpoint->files.items[found]))
            found++;
        has_all = has_all && found == checkpoint->files.count;
    }
    return has_all;
}

int backup_list(const struct backup_options *options) {
    struct backup_entries entries;
    if (!backup_entries_list(&entries, options->path))
        return EXIT_FAILED;
    bool json = options->common.json, is_sound = true;
    json_t *backups = json ? json_array() : NULL;
    if (!json && entries.count == 0)
        (void)transfer_say("%s holds no backup", options->path);
    else if (!json)
        printf("%-22s %-10s %-19s %7s %12s %10s  %s\n", "backup", "state", "began (UTC)", "members",
               "keys", "size", "cluster");
    for (uint32_t i = 0; i < entries.count; i++) {
        struct backup_path path = backup_entry_path(options->path, entries.items[i]);
        struct backup_index index = {0};
        bool is_partial = entries.items[i].is_partial;
        bool is_damaged =
            !is_partial && !(backup_index_read(&index, path.text) && is_whole(&index));
        const char *sound = index.at_risk.count > 0 ? "at risk" : "complete";
        const char *state = is_partial ? "incomplete" : is_damaged ? "damaged" : sound;
        if (json)
            json_add(backups, describe(path.text, state, &index));
        else
            print_row(path.text, state, &index);
        is_sound = is_sound && !is_damaged;
        backup_index_deinit(&index);
    }
    if (json)
        json_print(backups);
    LIST_DEINIT(&entries);
    return is_sound ? EXIT_DONE : EXIT_FAILED;
}

/* Reads the backup as a restore does. A file that has changed since fails it even when other
 * replicas make up for that, because the medium cannot be trusted. */
static bool count_keys(struct backup_index *index) {
    struct backup_reader *reader = backup_reader_open(index, store_wall(), NULL, 0);
    if (reader == NULL)
        return false;
    struct transfer progress = transfer_begin("read", TRANSFER_KEYS, index->keys);
    struct backup_key key;
    enum backup_step step;
    while ((step = backup_reader_next(reader, &key)) == BACKUP_KEY)
        transfer_advance(&progress, 1);
    transfer_end(&progress);
    bool is_sound = backup_reader_has_all_keys(reader) && backup_reader_is_unchanged(reader);
    if (!backup_reader_is_unchanged(reader))
        (void)transfer_say("later backups may share these files: make the next with --read-all");
    backup_reader_close(reader);
    index->keys = progress.done;
    return step == BACKUP_END && is_sound;
}

int backup_verify(const struct backup_options *options) {
    struct backup_index index;
    bool is_found = backup_index_find(&index, options->path);
    bool is_sound = is_found && count_keys(&index) && backup_index_warn_of_loss(&index);
    bool is_at_risk = is_found && !backup_absence_warn(&index);
    const char *state = !is_sound ? "damaged" : is_at_risk ? "at risk" : "ok";
    if (options->common.json) {
        json_print(describe(is_found ? index.path.text : options->path, state, &index));
    } else if (is_sound) {
        printf("%s: %s, %" PRIu64 " keys, %s", index.path.text, state, index.keys,
               amount_of_bytes(backup_index_stored_bytes(&index)).text);
        backup_absence_print(&index);
        putchar('\n');
    }
    backup_index_deinit(&index);
    return !is_sound ? EXIT_FAILED : is_at_risk ? EXIT_INCOMPLETE : EXIT_DONE;
}
