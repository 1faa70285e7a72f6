/* dunlin backup create: a directory as the target of backup_run.h. Each attempt fills a folder of
 * its own, and the next one uses its tables. The index is written last. */
#include "engine/base/min_max.h"
#include "engine/data/backup_protocol.h"
#include "engine/data/backup_statement.h"
#include "engine/data/stored_formats.h"
#include "server/client/socket_driver.h"
#include "server/files/store_directory.h"
#include "server/plan/amounts.h"
#include "server/procedures/backup/backup_run.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_fetch.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

enum { WALK_DESCRIPTORS = 8 };

struct creation {
    struct backup_fetch fetch; /* of the present attempt. It is first, because it is the context. */
    const struct backup_options *options;
    struct store_directory directory;
    bool is_open, has_leftovers, reads_all, is_refused;
    uint64_t began;
    uint32_t number; /* An attempt that only reads more keeps the number of the last; else 0. */
};

/* --- pins ------------------------------------------------------------------------------------- */

static bool take_statement(struct backup_checkpoint *checkpoint, struct bytes bytes) {
    struct backup_statement statement;
    bool is_sound = backup_statement_decode(bytes, &statement);
    for (uint32_t i = 0; is_sound && i < statement.partitions.count; i++) {
        const struct stated_partition *stated = &statement.partitions.items[i];
        is_sound = i == 0 || stated->partition > stated[-1].partition;
        if (!stated->is_in_sync)
            *LIST_ADD(&checkpoint->out_of_sync) = stated->partition;
    }
    backup_statement_deinit(&statement);
    return is_sound;
}

static bool add_pin(void *context, const struct backup_pin *pin) {
    struct backup_index *index = &((struct creation *)context)->fetch.index;
    redisReply *const *parts = pin->reply->element;
    struct backup_checkpoint *checkpoint = LIST_ADD(&index->checkpoints);
    *checkpoint = (struct backup_checkpoint){0};
    backup_folder_of(bytes_of_text(pin->link.name), checkpoint->folder);
    size_t size = strlen(checkpoint->folder);
    (void)snprintf(checkpoint->folder + size, sizeof checkpoint->folder - size, "%s",
                   pin->is_early ? BACKUP_EARLY : "");
    (void)snprintf(checkpoint->run_id, sizeof checkpoint->run_id, "%s", pin->link.info.run_id.text);
    if (pin->reply->elements >= BACKUP_PARTS &&
        !take_statement(checkpoint, reply_bytes(parts[BACKUP_PART_STATEMENT])))
        return transfer_say("%s: unexpected reply to DBACKUP", pin->link.name);
    for (uint32_t i = 0; i < pin->files.count; i++) {
        struct backup_file *file = LIST_ADD(&checkpoint->files);
        *file = (struct backup_file){.size = pin->files.items[i].size};
        file_base_name(pin->files.items[i].file, file->name);
    }
    struct backup_path folder = backup_path_of(index->path.text, checkpoint->folder);
    struct backup_path path = backup_path_of(folder.text, BACKUP_KNOWLEDGE);
    struct backup_file *file = LIST_ADD(&checkpoint->files);
    *file = (struct backup_file){.name = BACKUP_KNOWLEDGE};
    if (mkdir(folder.text, 0750) != 0)
        return transfer_say_errno(folder.text);
    return backup_write_whole(path.text, reply_bytes(parts[BACKUP_PART_KNOWLEDGE])) &&
           (backup_measure_file(path.text, file, NULL) || transfer_say_errno(path.text));
}

/* False, after saying why, when partitions are at risk and the operator has not allowed that. */
static bool take_risk(void *context) {
    struct creation *creation = context;
    struct backup_fetch *fetch = &creation->fetch;
    backup_absence_record(&fetch->index, fetch->attempt);
    creation->is_refused = fetch->index.at_risk.count > 0 && !creation->options->allows_risk;
    if (!creation->is_refused)
        return true;
    backup_absence_explain(&fetch->attempt->risk, &fetch->index);
    (void)backup_absence_warn(&fetch->index);
    if (creation->options->common.json)
        json_print(backup_absence_describe(&fetch->index, JSON_OBJECT_OF({"path", json_null()})));
    return transfer_say("start the members that are down, or make the backup all the same with "
                        "--allow-risk");
}

/* --- the directory ---------------------------------------------------------------------------- */

static int remove_one(const char *path, const struct stat *status, int kind, struct FTW *place) {
    (void)status, (void)kind, (void)place;
    return remove(path);
}

static void remove_tree(const char *path) {
    if (nftw(path, remove_one, WALK_DESCRIPTORS, FTW_DEPTH | FTW_PHYS | FTW_MOUNT) != 0)
        (void)transfer_say_errno(path);
}

/* Candidates come from the newest complete backup and from those that broke off since. */
static void find_earlier(struct backup_fetch *fetch, const char *directory,
                         const struct backup_entries *entries) {
    for (uint32_t i = entries->count; i-- > 0;) {
        struct backup_path path = backup_entry_path(directory, entries->items[i]);
        *LIST_ADD(&fetch->earlier) = path;
        if (entries->items[i].is_partial)
            continue;
        if (!backup_index_read(&fetch->previous, path.text))
            backup_index_deinit(&fetch->previous);
        return;
    }
}

/* The backups that broke off. */
static struct backup_entries list_partial(const char *directory) {
    struct backup_entries entries;
    uint32_t count = 0;
    bool is_listed = backup_entries_list(&entries, directory);
    for (uint32_t i = 0; is_listed && i < entries.count; i++) {
        if (entries.items[i].is_partial)
            entries.items[count++] = entries.items[i];
    }
    entries.count = count;
    return entries;
}

static bool has_partial(const char *directory) {
    struct backup_entries entries = list_partial(directory);
    bool has = entries.count > 0;
    LIST_DEINIT(&entries);
    return has;
}

static void remove_partial(const char *directory) {
    struct backup_entries entries = list_partial(directory);
    for (uint32_t i = 0; i < entries.count; i++)
        remove_tree(backup_entry_path(directory, entries.items[i]).text);
    LIST_DEINIT(&entries);
}

static void describe_cluster(struct backup_index *index, const struct member_links *links) {
    struct buffer ignored = {0};
    index->map = cluster_map_decode(cluster_map_bytes(links->client.map), &ignored);
    CHECK(index->map != NULL);
    (void)snprintf(index->cluster_id, sizeof index->cluster_id, "%s", links->cluster_id);
    index->keys = member_links_count_keys(links);
}

static void report(const struct backup_fetch *fetch, const char *path, bool json) {
    const struct backup_index *index = &fetch->index;
    uint64_t bytes = backup_index_stored_bytes(index);
    if (index->at_risk.count > 0)
        backup_absence_explain(&fetch->attempt->risk, index);
    const char *state = backup_absence_warn(index) ? "complete" : "at risk";
    if (json) {
        json_print(backup_absence_describe(
            index, JSON_OBJECT_OF({"path", json_of_text(path)}, {"bytes", json_of_count(bytes)},
                                  {"copied_bytes", json_of_count(fetch->copied_bytes)},
                                  {"unread_bytes", json_of_count(fetch->unread_bytes)},
                                  {"lacking_partitions", json_of_count(index->lacking)})));
        return;
    }
    printf("%s: %s, %s, of which %s copied, in %.1f s", path,
           index->lacking == 0 ? state : "damaged", amount_of_bytes(bytes).text,
           amount_of_bytes(fetch->copied_bytes).text, transfer_seconds(&fetch->progress));
    backup_absence_print(index);
    putchar('\n');
}

/* --- attempts --------------------------------------------------------------------------------- */

/* The lock keeps out a second backup, and a node whose directory was given by mistake. */
static bool open_directory(void *context) {
    struct creation *creation = context;
    struct buffer problem = {0};
    creation->is_open =
        store_directory_open(&creation->directory, creation->options->path, &problem) ||
        transfer_say("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    creation->has_leftovers = creation->is_open && has_partial(creation->options->path);
    return creation->is_open;
}

static bool begin_attempt(void *context, struct backup_attempt *attempt) {
    struct creation *creation = context;
    struct backup_fetch *fetch = &creation->fetch;
    const char *directory = creation->options->path;
    *fetch = (struct backup_fetch){
        .attempt = attempt, .index = {.began = creation->began}, .reads_all = creation->reads_all};
    creation->is_refused = false;
    if (creation->number != 0)
        (void)transfer_say("there is damage, so all linked tables are read this time");
    struct backup_entries entries;
    if (!backup_entries_list(&entries, directory))
        return false;
    struct backup_entry entry = {
        .number = entries.count == 0 ? 1 : entries.items[entries.count - 1].number + 1,
        .is_partial = true};
    fetch->number = creation->number != 0 ? creation->number : entry.number;
    find_earlier(fetch, directory, &entries);
    LIST_DEINIT(&entries);
    fetch->index.turn = fetch->previous.turn + 1;
    describe_cluster(&fetch->index, attempt->links);
    struct backup_path path = backup_entry_path(directory, entry);
    if (mkdir(path.text, 0750) != 0)
        return transfer_say_errno(path.text);
    fetch->index.path = path;
    return true;
}

static int finish(void *context) {
    struct creation *creation = context;
    struct backup_fetch *fetch = &creation->fetch;
    struct backup_index *index = &fetch->index;
    const char *directory = creation->options->path;
    struct backup_path complete =
        backup_entry_path(directory, (struct backup_entry){.number = fetch->number});
    index->lost = fetch->attempt->lost;
    index->lacking = max_u64(backup_gaps_report(&fetch->gaps, index), index->lost);
    if (!backup_index_write(index) ||
        (rename(index->path.text, complete.text) != 0 && !transfer_say_errno(complete.text)) ||
        !backup_sync_path(directory))
        return EXIT_FAILED;
    report(fetch, complete.text, creation->options->common.json);
    return index->lacking == 0 && index->at_risk.count == 0 ? EXIT_DONE : EXIT_INCOMPLETE;
}

/* What broke off is kept for its tables, but must never take the space that a backup needs. */
static struct backup_sequel end_attempt(void *context, int code) {
    struct creation *creation = context;
    struct backup_fetch *fetch = &creation->fetch;
    bool has_copied = fetch->progress.verb != NULL, is_in_doubt = backup_fetch_is_in_doubt(fetch);
    if (!has_copied && fetch->index.path.text[0] != 0)
        remove_tree(fetch->index.path.text);
    bool is_full = code == EXIT_FAILED && transfer_has_run_out_of_space();
    if (code != EXIT_FAILED || is_full)
        remove_partial(creation->options->path);
    struct backup_sequel sequel = {
        .next =
            code != EXIT_FAILED || is_full || creation->is_refused ? BACKUP_ENDS : BACKUP_REGROUPS,
        .broken = {is_in_doubt, fetch->progress.total - fetch->progress.done}};
    if (is_full && creation->has_leftovers) {
        (void)transfer_say("removed the incomplete backups to make room; trying again");
        sequel.next = BACKUP_REPEATS;
    }
    creation->has_leftovers = !is_full;
    creation->reads_all |= is_in_doubt;
    creation->number = is_in_doubt ? fetch->number : 0;
    LIST_DEINIT(&fetch->earlier);
    backup_gaps_deinit(&fetch->gaps);
    backup_index_deinit(&fetch->index);
    backup_index_deinit(&fetch->previous);
    return sequel;
}

int backup_create(const struct backup_options *options) {
    struct creation creation = {
        .options = options, .reads_all = options->reads_all, .began = (uint64_t)time(NULL)};
    struct backup_target target = {.context = &creation,
                                   .open = open_directory,
                                   .begin = begin_attempt,
                                   .add_pin = add_pin,
                                   .take_risk = take_risk,
                                   .finish = finish,
                                   .end = end_attempt};
    backup_fetch_fill_target(&target);
    int code = DRIVE(backup_run(tool, &options->common.access, options->limit, &target));
    if (creation.is_open)
        store_directory_close(&creation.directory);
    return code;
}
