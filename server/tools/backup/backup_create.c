/* dunlin backup create: pins every member's store, copies the files, and writes the index.
 *
 * A write that was acknowledged lies in a member's data or in a hint. Data leaves a member only
 * when a move ends, so all pins must be of one map. A hint leaves when it is delivered, perhaps
 * after its target was pinned and before its keeper is. So members that keep hints are pinned
 * twice: once before all others, and once with them.
 *
 * If some members do not answer, the others say what they vouch for (backup_absence.h). If one
 * goes down meanwhile, or its connection breaks, the backup pins them again, and goes on with the
 * tables that it has (backup_members.h).
 */
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/data/backup_protocol.h"
#include "engine/data/backup_statement.h"
#include "engine/data/stored_formats.h"
#include "server/client/socket_driver.h"
#include "server/files/store_directory.h"
#include "server/plan/amounts.h"
#include "server/plan/change_plan.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_fetch.h"
#include "server/tools/backup/backup_members.h"
#include "server/tools/backup/reported_loss.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

enum { WALK_DESCRIPTORS = 8 };

/* --- pinning ---------------------------------------------------------------------------------- */

static bool take_files(struct backup_checkpoint *checkpoint, char *lines) {
    char *rest = NULL;
    for (char *name = strtok_r(lines, " \n", &rest); name != NULL;
         name = strtok_r(NULL, " \n", &rest)) {
        const char *size = strtok_r(NULL, " \n", &rest);
        struct backup_file file = {0};
        struct file_id id;
        if (size == NULL || !file_parse(name, &id) ||
            !text_parse_u64(bytes_of_text(size), &file.size))
            return false;
        file_base_name(id, file.name);
        *LIST_ADD(&checkpoint->files) = file;
    }
    return true;
}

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

/* Founders may differ in addresses and quorums until the first change: digests cannot be
 * compared. */
static bool has_same_map(const struct backup_index *index, struct bytes bytes) {
    struct buffer ignored = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &ignored);
    const struct map_contents *ours = cluster_map_contents(index->map);
    bool is_same = map != NULL && cluster_map_contents(map)->version == ours->version &&
                   cluster_map_contents(map)->birth == ours->birth;
    cluster_map_destroy(map);
    buffer_deinit(&ignored);
    return is_same;
}

static bool take_pin(struct backup_index *index, struct backup_checkpoint *checkpoint,
                     const struct member_link *link, const redisReply *reply) {
    if (!reply_is_strings(reply, BACKUP_PART_STATEMENT) ||
        (reply->elements >= BACKUP_PARTS &&
         !take_statement(checkpoint, reply_bytes(reply->element[BACKUP_PART_STATEMENT]))) ||
        !take_files(checkpoint, reply->element[BACKUP_PART_FILES]->str) ||
        !info_text(link->info, "run_id", checkpoint->run_id, sizeof checkpoint->run_id))
        return transfer_say("%s: unexpected reply to DBACKUP", link->name);
    if (!has_same_map(index, reply_bytes(reply->element[BACKUP_PART_MAP])))
        return transfer_say("%s has another cluster map than the others: try again when the "
                            "change has ended",
                            link->name);
    struct backup_path folder = backup_path_of(index->path.text, checkpoint->folder);
    struct backup_path path = backup_path_of(folder.text, BACKUP_KNOWLEDGE);
    struct backup_file *file = LIST_ADD(&checkpoint->files);
    *file = (struct backup_file){.name = BACKUP_KNOWLEDGE};
    if (mkdir(folder.text, 0750) != 0)
        return transfer_say_errno(folder.text);
    return backup_write_whole(path.text, reply_bytes(reply->element[BACKUP_PART_KNOWLEDGE])) &&
           (backup_measure_file(path.text, file, NULL) || transfer_say_errno(path.text));
}

static bool explain_refusal(const struct member_links *links, const struct member_link *link) {
    (void)member_link_complain(link);
    if (client_is_refused(&link->node, "REFUSED") &&
        change_partitions_moving(cluster_map_contents(links->client.map)) > 0)
        (void)transfer_say("`dunlin cluster commit --wait` returns when the moves have ended");
    return false;
}

static bool is_down(const struct member_link *link) {
    return !link->is_absent && link->info == NULL;
}

/* Without VOUCH, a node refuses while partitions move. */
static bool asks_to_vouch(const struct member_links *links) {
    const struct map_contents *map = cluster_map_contents(links->client.map);
    bool lacks_members = false, moves = false;
    for (uint32_t i = 0; i < links->count; i++)
        lacks_members |= is_down(&links->items[i]);
    for (uint32_t i = 0; i < map->partition_count; i++)
        moves |= map_partition_moves(map, &map->partitions[i]);
    return lacks_members || !moves;
}

static bool pin(struct backup_fetch *fetch, const struct member_links *links,
                const struct member_link *member, const char *suffix) {
    struct member_link *link = LIST_ADD(&fetch->pins);
    *link = *member;
    link->node = (struct client){0};
    link->info = NULL;
    struct backup_checkpoint *checkpoint = LIST_ADD(&fetch->index.checkpoints);
    *checkpoint = (struct backup_checkpoint){0};
    backup_folder_of(bytes_of_text(link->name), checkpoint->folder);
    size_t size = strlen(checkpoint->folder);
    (void)snprintf(checkpoint->folder + size, sizeof checkpoint->folder - size, "%s", suffix);
    redisReply *reply = NULL;
    struct retry retry = {0};
    if (!member_links_connect(links, link))
        return member_link_complain(link);
    bool vouches = asks_to_vouch(links);
    while ((reply = client_ask(&link->node, vouches ? "DBACKUP BEGIN VOUCH" : "DBACKUP BEGIN")) ==
           NULL) {
        if (link->node.connection == NULL || !retry_after(&retry, link->node.problem.sentence))
            return explain_refusal(links, link);
    }
    backup_absence_take(&fetch->absence, (uint32_t)(member - links->items), reply);
    return take_pin(&fetch->index, checkpoint, link, reply);
}

static bool pin_all(struct backup_fetch *fetch, const struct member_links *links) {
    for (uint32_t i = 0; i < links->count; i++) {
        const struct member_link *member = &links->items[i];
        if (member->info != NULL && info_number(member->info, "hints_pending") > 0 &&
            !pin(fetch, links, member, BACKUP_EARLY))
            return false;
    }
    for (uint32_t i = 0; i < links->count; i++) {
        if (links->items[i].info != NULL && !pin(fetch, links, &links->items[i], ""))
            return false;
    }
    return fetch->pins.count > 0 || transfer_say("no member answers");
}

/* False, after saying why, when partitions are at risk and the operator has not allowed that. */
static bool judge_risk(const struct backup_options *options, struct backup_fetch *fetch) {
    backup_absence_judge(&fetch->absence, &fetch->index, &fetch->gaps);
    if (fetch->index.at_risk.count == 0 || options->allows_risk)
        return true;
    backup_absence_explain(&fetch->absence, &fetch->index);
    (void)backup_absence_warn(&fetch->index);
    if (options->common.json)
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

/* The risk is judged again after the copying, which may find damage. */
static bool fill(const struct backup_options *options, struct backup_fetch *fetch,
                 const struct member_links *links) {
    if (mkdir(fetch->index.path.text, 0750) != 0)
        return transfer_say_errno(fetch->index.path.text);
    fetch->index.lost = reported_loss_find(links);
    fetch->pinned = change_milliseconds_now();
    if (!pin_all(fetch, links) || !judge_risk(options, fetch)) {
        remove_tree(fetch->index.path.text);
        return false;
    }
    fetch->progress = transfer_begin("saved", TRANSFER_BYTES, backup_index_bytes(&fetch->index));
    bool is_filled = backup_fetch_all(fetch, links) && !backup_fetch_is_in_doubt(fetch);
    transfer_end(&fetch->progress);
    if (!is_filled || !judge_risk(options, fetch))
        return false;
    fetch->index.lacking =
        max_u64(backup_gaps_report(&fetch->gaps, &fetch->index), fetch->index.lost);
    return backup_index_write(&fetch->index);
}

static void report(const struct backup_fetch *fetch, const char *path, bool json) {
    const struct backup_index *index = &fetch->index;
    uint64_t bytes = backup_index_bytes(index);
    if (index->at_risk.count > 0)
        backup_absence_explain(&fetch->absence, index);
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

static bool create_next(const struct backup_options *options, struct backup_fetch *fetch,
                        const struct member_links *links) {
    const char *directory = options->path;
    struct backup_entries entries;
    if (!backup_entries_list(&entries, directory))
        return false;
    struct backup_entry entry = {
        .number = entries.count == 0 ? 1 : entries.items[entries.count - 1].number + 1};
    fetch->number = fetch->number != 0 ? fetch->number : entry.number;
    struct backup_path complete =
        backup_entry_path(directory, (struct backup_entry){.number = fetch->number});
    entry.is_partial = true;
    fetch->index.path = backup_entry_path(directory, entry);
    find_earlier(fetch, directory, &entries);
    fetch->index.turn = fetch->previous.turn + 1;
    describe_cluster(&fetch->index, links);
    bool is_made =
        fill(options, fetch, links) &&
        (rename(fetch->index.path.text, complete.text) == 0 || transfer_say_errno(complete.text)) &&
        backup_sync_path(directory);
    if (is_made)
        report(fetch, complete.text, options->common.json);
    LIST_DEINIT(&entries);
    return is_made;
}

static struct backup_break find_break(const struct backup_fetch *fetch) {
    struct backup_break broken = {.bytes_left = fetch->progress.total - fetch->progress.done};
    for (uint32_t i = 0; i < fetch->pins.count; i++) {
        const struct client *node = &fetch->pins.items[i].node;
        broken.is_cut |= node->problem.sentence[0] != 0 && !node->problem.is_said_by_node;
    }
    return broken;
}

/* What one attempt tells the next. */
struct setback {
    uint32_t number; /* One that only reads more keeps the number of the backup. 0: the next one. */
    bool is_refused, is_in_doubt;
    struct backup_break broken;
};

static int attempt(const struct backup_options *options, const struct member_links *links,
                   uint64_t began, struct setback *setback) {
    struct backup_fetch fetch = {.index = {.began = began},
                                 .number = setback->number,
                                 .reads_all = options->reads_all,
                                 .limit = options->limit};
    bool is_made = create_next(options, &fetch, links);
    bool is_whole = fetch.index.lacking == 0 && fetch.index.at_risk.count == 0;
    setback->is_refused = fetch.index.at_risk.count > 0 && !options->allows_risk;
    setback->is_in_doubt = backup_fetch_is_in_doubt(&fetch);
    setback->number = setback->is_in_doubt ? fetch.number : 0;
    setback->broken = find_break(&fetch);
    setback->broken.is_cut |= setback->is_in_doubt;
    int code = !is_made ? EXIT_FAILED : is_whole ? EXIT_DONE : EXIT_INCOMPLETE;
    for (uint32_t i = 0; i < fetch.pins.count; i++)
        member_link_close(&fetch.pins.items[i]);
    LIST_DEINIT(&fetch.pins);
    LIST_DEINIT(&fetch.earlier);
    backup_gaps_deinit(&fetch.gaps);
    backup_absence_deinit(&fetch.absence);
    backup_index_deinit(&fetch.index);
    backup_index_deinit(&fetch.previous);
    return code;
}

/* What broke off is kept for its tables, but must never take the space that a backup needs. */
static int create_in(struct backup_options options, struct backup_members *members,
                     uint64_t began) {
    struct setback setback = {0};
    for (bool has_leftovers = has_partial(options.path);;) {
        int code = attempt(&options, &members->links, began, &setback);
        bool is_full = code == EXIT_FAILED && transfer_has_run_out_of_space();
        if (code != EXIT_FAILED || is_full)
            remove_partial(options.path);
        if (is_full && has_leftovers)
            (void)transfer_say("removed the incomplete backups to make room; trying again");
        else if (code != EXIT_FAILED || is_full || setback.is_refused ||
                 !backup_members_regroup(members, setback.broken))
            return code;
        has_leftovers = !is_full;
        if (setback.is_in_doubt)
            (void)transfer_say("there is damage, so all linked tables are read this time");
        options.reads_all |= setback.is_in_doubt;
    }
}

/* The lock keeps out a second backup, and a node whose directory was given by mistake. */
static int lock_and_create(const struct backup_options *options, struct backup_members *members,
                           uint64_t began) {
    struct store_directory directory;
    struct buffer problem = {0};
    if (!store_directory_open(&directory, options->path, &problem)) {
        (void)transfer_say("%.*s", (int)problem.size, (const char *)problem.data);
        buffer_deinit(&problem);
        return EXIT_FAILED;
    }
    int code = create_in(*options, members, began);
    store_directory_close(&directory);
    return code;
}

int backup_create(const struct backup_options *options) {
    uint64_t began = (uint64_t)time(NULL);
    struct backup_members members = {0};
    int code = EXIT_FAILED;
    if (member_links_open(&members.links, &options->common.access)) {
        backup_members_connect(&members);
        code = lock_and_create(options, &members, began);
    }
    if (code == EXIT_FAILED)
        (void)transfer_say("no backup was made");
    if (code == EXIT_INCOMPLETE)
        (void)transfer_say("the backup has all other keys. Keep the earlier backups");
    backup_members_close(&members);
    return code;
}
