#include "server/tools/backup/backup_index.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "server/tools/backup/backup_files.h"
#include "server/tools/backup/transfer.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { WORDS_MAX = 4, END_LINE_BYTES = sizeof "end 0123456789abcdef\n" - 1 };

static const char HEADER[] = "dunlin-backup ";

struct backup_path backup_path_of(const char *directory, const char *name) {
    struct backup_path path;
    if (snprintf(path.text, sizeof path.text, "%s/%s", directory, name) >= (int)sizeof path.text)
        path.text[0] = 0;
    return path;
}

void backup_folder_of(struct bytes member, char folder[BACKUP_FOLDER_SIZE]) {
    CHECK(member.size <= MAP_NAME_MAX);
    size_t size = 0;
    /* A member called "map" or "index" must not take the place of that file. */
    bool is_reserved =
        bytes_equal(member, bytes_of_text("map")) || bytes_equal(member, bytes_of_text("index"));
    folder[0] = 0;
    for (size_t i = 0; i < member.size; i++) {
        uint8_t byte = member.data[i];
        bool is_plain = (byte >= '0' && byte <= '9') || byte == '-' || byte == '_' ||
                        ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z' && !is_reserved);
        size += (size_t)snprintf(folder + size, BACKUP_FOLDER_SIZE - size,
                                 is_plain ? "%c" : "%%%02X", byte);
    }
}

const struct backup_checkpoint *backup_index_checkpoint(const struct backup_index *index,
                                                        const char *folder) {
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        if (strcmp(index->checkpoints.items[i].folder, folder) == 0)
            return &index->checkpoints.items[i];
    }
    return NULL;
}

const struct backup_checkpoint *backup_index_member(const struct backup_index *index,
                                                    struct bytes name) {
    char folder[BACKUP_FOLDER_SIZE];
    backup_folder_of(name, folder);
    return backup_index_checkpoint(index, folder);
}

bool backup_index_has_member(const struct backup_index *index, const char *name) {
    return cluster_map_find(index->map, hash64(bytes_of_text(name))) != MAP_MEMBER_NONE ||
           transfer_say("%s has no member '%s'", index->path.text, name);
}

struct backup_file *backup_checkpoint_file(const struct backup_checkpoint *checkpoint,
                                           const char *name) {
    for (uint32_t i = 0; i < checkpoint->files.count; i++) {
        if (strcmp(checkpoint->files.items[i].name, name) == 0)
            return &checkpoint->files.items[i];
    }
    return NULL;
}

uint64_t backup_checkpoint_bytes(const struct backup_checkpoint *checkpoint) {
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < checkpoint->files.count; i++)
        bytes += checkpoint->files.items[i].size;
    return bytes;
}

uint64_t backup_index_bytes(const struct backup_index *index) {
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < index->checkpoints.count; i++)
        bytes += backup_checkpoint_bytes(&index->checkpoints.items[i]);
    return bytes;
}

uint64_t backup_index_stored_bytes(const struct backup_index *index) {
    uint64_t bytes = backup_index_bytes(index);
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        const struct backup_checkpoint *last = &index->checkpoints.items[i];
        char folder[BACKUP_FOLDER_SIZE + sizeof BACKUP_EARLY];
        (void)snprintf(folder, sizeof folder, "%s" BACKUP_EARLY, last->folder);
        const struct backup_checkpoint *early = backup_index_checkpoint(index, folder);
        for (uint32_t j = 0; early != NULL && j < last->files.count; j++) {
            const struct backup_file *file = &last->files.items[j];
            const struct backup_file *twin = backup_checkpoint_file(early, file->name);
            struct file_id id;
            if (twin != NULL && twin->size == file->size && twin->checksum == file->checksum &&
                file_parse(file->name, &id) && id.kind == FILE_TABLE)
                bytes -= file->size;
        }
    }
    return bytes;
}

void backup_index_deinit(struct backup_index *index) {
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        LIST_DEINIT(&index->checkpoints.items[i].files);
        LIST_DEINIT(&index->checkpoints.items[i].out_of_sync);
    }
    LIST_DEINIT(&index->checkpoints);
    LIST_DEINIT(&index->absent);
    LIST_DEINIT(&index->at_risk);
    cluster_map_destroy(index->map);
    index->map = NULL;
}

/* --- the backups of a directory --------------------------------------------------------------- */

struct backup_path backup_entry_path(const char *directory, struct backup_entry entry) {
    char name[32];
    (void)snprintf(name, sizeof name, "backup-%06" PRIu32 "%s", entry.number,
                   entry.is_partial ? BACKUP_PARTIAL : "");
    return backup_path_of(directory, name);
}

static int compare_entries(const void *left, const void *right) {
    const struct backup_entry *first = left, *second = right;
    return first->number < second->number ? -1 : first->number > second->number;
}

bool backup_entries_list(struct backup_entries *entries, const char *directory) {
    *entries = (struct backup_entries){0};
    DIR *listing = opendir(directory);
    if (listing == NULL)
        return transfer_say_errno(directory);
    const struct dirent *found;
    while ((found = readdir(listing)) != NULL) {
        if (strncmp(found->d_name, "backup-", 7) != 0)
            continue;
        char *rest;
        struct backup_entry entry = {.number = (uint32_t)strtoul(found->d_name + 7, &rest, 10)};
        entry.is_partial = *rest != 0;
        if (strcmp(backup_entry_path("", entry).text + 1, found->d_name) == 0)
            *LIST_ADD(entries) = entry;
    }
    (void)closedir(listing);
    if (entries->count > 1)
        qsort(entries->items, entries->count, sizeof *entries->items, compare_entries);
    return true;
}

/* --- writing ---------------------------------------------------------------------------------- */

static void put_line(struct buffer *to, const char *name, const char *text) {
    text_append(to, name);
    text_append(to, text);
    text_append(to, "\n");
}

static void put_numbers(struct buffer *to, const char *name, const struct backup_numbers *numbers) {
    for (uint32_t i = 0; i < numbers->count; i++) {
        text_append(to, name);
        text_append_u64(to, numbers->items[i]);
        text_append(to, "\n");
    }
}

static void put_checkpoint(struct buffer *to, const struct backup_checkpoint *checkpoint) {
    char line[BACKUP_FOLDER_SIZE + BACKUP_ID_SIZE];
    (void)snprintf(line, sizeof line, "%s %s", checkpoint->folder, checkpoint->run_id);
    put_line(to, "checkpoint ", line);
    put_numbers(to, "out_of_sync ", &checkpoint->out_of_sync);
    for (uint32_t i = 0; i < checkpoint->files.count; i++) {
        const struct backup_file *file = &checkpoint->files.items[i];
        (void)snprintf(line, sizeof line, "%s %" PRIu64 " %016" PRIx64, file->name, file->size,
                       file->checksum);
        put_line(to, "file ", line);
        (void)snprintf(line, sizeof line, "%016" PRIx64, file->stamp);
        if (file->is_sound)
            put_line(to, "sound ", line);
    }
}

static void put_end(struct buffer *to, struct bytes before) {
    uint64_t checksum = hash64(before);
    text_append(to, "end ");
    text_append_hex64(to, checksum);
    text_append(to, "\n");
}

bool backup_index_write(const struct backup_index *index) {
    char head[256];
    (void)snprintf(head, sizeof head,
                   "%d\nbegan %" PRIu64 "\nkeys %" PRIu64 "\nmap %016" PRIx64 "\ncluster_id %s",
                   index->at_risk.count > 0 ? BACKUP_FORMAT_AT_RISK : BACKUP_FORMAT, index->began,
                   index->keys, cluster_map_digest(index->map),
                   index->cluster_id[0] != 0 ? index->cluster_id : "none");
    struct buffer text = {0};
    put_line(&text, HEADER, head);
    if (index->lacking > 0) {
        (void)snprintf(head, sizeof head, "%" PRIu64, index->lacking);
        put_line(&text, "lacking ", head);
    }
    if (index->lost > 0) {
        (void)snprintf(head, sizeof head, "%" PRIu64, index->lost);
        put_line(&text, "lost ", head);
    }
    (void)snprintf(head, sizeof head, "%" PRIu64, index->turn);
    put_line(&text, "turn ", head);
    put_numbers(&text, "absent ", &index->absent);
    put_numbers(&text, "at_risk ", &index->at_risk);
    for (uint32_t i = 0; i < index->checkpoints.count; i++)
        put_checkpoint(&text, &index->checkpoints.items[i]);
    put_end(&text, buffer_bytes(&text));
    bool is_written =
        backup_write_whole(backup_path_of(index->path.text, "map").text,
                           cluster_map_bytes(index->map)) &&
        backup_write_whole(backup_path_of(index->path.text, "index").text, buffer_bytes(&text)) &&
        backup_sync_path(index->path.text);
    buffer_deinit(&text);
    return is_written;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* A name must not lead out of the backup's directory. */
static bool take_name(char *to, size_t room, const char *word) {
    return word[0] != '.' && strchr(word, '/') == NULL &&
           snprintf(to, room, "%s", word) < (int)room;
}

static bool take_file(struct backup_index *index, char *const *words) {
    struct backup_file file = {.checksum = strtoull(words[3], NULL, 16)};
    if (index->checkpoints.count == 0 || !take_name(file.name, sizeof file.name, words[1]) ||
        !text_parse_u64(bytes_of_text(words[2]), &file.size))
        return false;
    struct backup_checkpoint *checkpoint = &index->checkpoints.items[index->checkpoints.count - 1];
    *LIST_ADD(&checkpoint->files) = file;
    return true;
}

static bool take_stamp(struct backup_checkpoint *checkpoint, const char *word) {
    if (checkpoint->files.count == 0)
        return false;
    struct backup_file *file = &checkpoint->files.items[checkpoint->files.count - 1];
    file->is_sound = true;
    file->stamp = strtoull(word, NULL, 16);
    return true;
}

static bool take_number(struct backup_numbers *numbers, const char *word) {
    uint64_t number;
    if (!text_parse_u64(bytes_of_text(word), &number) || number > UINT32_MAX ||
        (numbers->count > 0 && number <= numbers->items[numbers->count - 1]))
        return false;
    *LIST_ADD(numbers) = (uint32_t)number;
    return true;
}

/* Lines of other kinds are passed over, so that a later release can add some. */
static bool take_line(struct backup_index *index, char *line, uint64_t *map_digest) {
    char *words[WORDS_MAX], *rest = NULL;
    for (int i = 0; i < WORDS_MAX; i++) {
        words[i] = strtok_r(i == 0 ? line : NULL, " ", &rest);
        words[i] = words[i] != NULL ? words[i] : "";
    }
    if (strcmp(words[0], "file") == 0)
        return take_file(index, words);
    if (strcmp(words[0], "sound") == 0)
        return index->checkpoints.count > 0 &&
               take_stamp(&index->checkpoints.items[index->checkpoints.count - 1], words[1]);
    if (strcmp(words[0], "turn") == 0)
        return text_parse_u64(bytes_of_text(words[1]), &index->turn);
    if (strcmp(words[0], "began") == 0)
        return text_parse_u64(bytes_of_text(words[1]), &index->began);
    if (strcmp(words[0], "keys") == 0)
        return text_parse_u64(bytes_of_text(words[1]), &index->keys);
    if (strcmp(words[0], "lacking") == 0)
        return text_parse_u64(bytes_of_text(words[1]), &index->lacking);
    if (strcmp(words[0], "lost") == 0)
        return text_parse_u64(bytes_of_text(words[1]), &index->lost);
    if (strcmp(words[0], "absent") == 0)
        return take_number(&index->absent, words[1]);
    if (strcmp(words[0], "at_risk") == 0)
        return take_number(&index->at_risk, words[1]);
    if (strcmp(words[0], "out_of_sync") == 0)
        return index->checkpoints.count > 0 &&
               take_number(&index->checkpoints.items[index->checkpoints.count - 1].out_of_sync,
                           words[1]);
    if (strcmp(words[0], "cluster_id") == 0 && strcmp(words[1], "none") != 0)
        return take_name(index->cluster_id, sizeof index->cluster_id, words[1]);
    if (strcmp(words[0], "map") == 0)
        *map_digest = strtoull(words[1], NULL, 16);
    if (strcmp(words[0], "checkpoint") != 0)
        return true;
    struct backup_checkpoint *checkpoint = LIST_ADD(&index->checkpoints);
    *checkpoint = (struct backup_checkpoint){0};
    return take_name(checkpoint->folder, sizeof checkpoint->folder, words[1]) &&
           take_name(checkpoint->run_id, sizeof checkpoint->run_id, words[2]);
}

static bool is_whole(struct bytes text) {
    if (text.size < END_LINE_BYTES || !bytes_start_with(text, bytes_of_text(HEADER)))
        return false;
    size_t before = text.size - END_LINE_BYTES;
    struct buffer end = {0};
    put_end(&end, bytes_slice(text, 0, before));
    bool fits = bytes_equal(buffer_bytes(&end), bytes_slice(text, before, END_LINE_BYTES));
    buffer_deinit(&end);
    return fits;
}

static bool parse(struct backup_index *index, struct buffer *text, uint64_t *map_digest) {
    bool is_sound = is_whole(buffer_bytes(text));
    buffer_put_u8(text, 0);
    char *lines = (char *)text->data, *rest = NULL;
    if (is_sound && strtoul(lines + strlen(HEADER), NULL, 10) > BACKUP_FORMAT_AT_RISK)
        return transfer_say("%s: a later release of dunlin made this backup", index->path.text);
    for (char *line = strtok_r(lines, "\n", &rest); is_sound && line != NULL;
         line = strtok_r(NULL, "\n", &rest))
        is_sound = take_line(index, line, map_digest);
    return is_sound || transfer_say("%s/index is damaged", index->path.text);
}

static bool read_map(struct backup_index *index, uint64_t digest) {
    struct backup_path path = backup_path_of(index->path.text, "map");
    struct buffer bytes = {0}, why = {0};
    bool is_read = backup_read_whole(path.text, &bytes);
    bool is_sound = is_read && hash64(buffer_bytes(&bytes)) == digest;
    if (is_sound && cluster_map_is_too_new(buffer_bytes(&bytes), "the backup's cluster", &why))
        is_read = transfer_say("%s: %.*s", index->path.text, (int)why.size, (const char *)why.data);
    else if (is_sound)
        index->map = cluster_map_decode(buffer_bytes(&bytes), &why);
    buffer_deinit(&bytes);
    buffer_deinit(&why);
    return is_read && (index->map != NULL || transfer_say("%s is damaged", path.text));
}

static bool are_below(const struct backup_numbers *numbers, uint32_t limit) {
    return numbers->count == 0 || numbers->items[numbers->count - 1] < limit;
}

/* An index that does not fit its map keeps none. */
static bool fits_map(struct backup_index *index) {
    const struct map_contents *map = cluster_map_contents(index->map);
    if (are_below(&index->absent, map->member_count) &&
        are_below(&index->at_risk, map->partition_count))
        return true;
    backup_index_deinit(index);
    return transfer_say("%s/index is damaged", index->path.text);
}

bool backup_index_read(struct backup_index *index, const char *path) {
    *index = (struct backup_index){0};
    (void)snprintf(index->path.text, sizeof index->path.text, "%s", path);
    struct buffer text = {0};
    uint64_t map_digest = 0;
    bool is_read = backup_read_whole(backup_path_of(path, "index").text, &text) &&
                   parse(index, &text, &map_digest) && read_map(index, map_digest) &&
                   fits_map(index);
    buffer_deinit(&text);
    return is_read;
}

bool backup_index_find(struct backup_index *index, const char *path) {
    *index = (struct backup_index){0};
    if (access(backup_path_of(path, "index").text, F_OK) == 0)
        return backup_index_read(index, path);
    struct backup_entries entries;
    if (!backup_entries_list(&entries, path))
        return false;
    uint32_t count = entries.count;
    while (count > 0 && entries.items[count - 1].is_partial)
        count--;
    bool is_read =
        count > 0 ? backup_index_read(index, backup_entry_path(path, entries.items[count - 1]).text)
                  : transfer_say("%s is not a complete backup, and holds none", path);
    LIST_DEINIT(&entries);
    return is_read;
}

bool backup_index_warn_of_loss(const struct backup_index *index) {
    return index->lost == 0 ||
           transfer_say("%s was made while its cluster reported a loss of data in %" PRIu64
                        " partitions",
                        index->path.text, index->lost);
}

/* Names are not enough, because every cluster has the same one by default. */
static bool are_of_one_cluster(const struct backup_index *newest,
                               const struct backup_index *older) {
    struct bytes name = cluster_map_contents(newest->map)->cluster;
    struct bytes other = cluster_map_contents(older->map)->cluster;
    if (!bytes_equal(name, other))
        return transfer_say("%s is of the cluster %.*s, but %s is of %.*s", newest->path.text,
                            (int)name.size, (const char *)name.data, older->path.text,
                            (int)other.size, (const char *)other.data);
    return newest->cluster_id[0] == 0 || older->cluster_id[0] == 0 ||
           strcmp(newest->cluster_id, older->cluster_id) == 0 ||
           transfer_say("%s is of the cluster with the id %s, but %s has the id %s",
                        newest->path.text, newest->cluster_id, older->path.text, older->cluster_id);
}

static bool is_of_one_cluster(const struct backup_index *newest, const char *directory) {
    struct backup_entries entries = {0};
    bool is = backup_entries_list(&entries, directory);
    for (uint32_t i = 0; is && i < entries.count; i++) {
        struct backup_index older = {0};
        if (!entries.items[i].is_partial &&
            backup_index_read(&older, backup_entry_path(directory, entries.items[i]).text))
            is = are_of_one_cluster(newest, &older);
        backup_index_deinit(&older);
    }
    LIST_DEINIT(&entries);
    return is;
}

bool backup_index_choose(struct backup_index *index, const char *path) {
    return backup_index_find(index, path) &&
           (strcmp(index->path.text, path) == 0 ||
            (backup_index_warn_of_loss(index) && is_of_one_cluster(index, path)) ||
            transfer_say("name the backup to restore: `dunlin backup list %s` shows them", path));
}
