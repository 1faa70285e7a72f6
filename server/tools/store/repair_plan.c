#include "server/tools/store/repair_plan.h"

#include "server/tools/store/table_check.h"

#include "engine/data/entry_key.h"
#include "engine/store/log/log_reader.h"

#include <inttypes.h>
#include <stdlib.h>

static void set_aside(struct repair *repair, struct file_id file) {
    repair->aside[repair->aside_count++] = file;
}

static struct damage *note_damage(struct repair *repair, enum store_damage_kind kind,
                                  struct file_id file) {
    struct damage_list *list = &repair->state.damages;
    uint64_t id = list->count == 0 ? 1 : list->items[list->count - 1].id + 1;
    struct damage *damage = damage_list_add(list, id);
    damage->kind = kind;
    damage->file = file;
    damage->first_run = repair->state.facts.next_file;
    return damage;
}

/* Blocks that cannot be read, and nothing else that is wrong: the table stays, without them. */
static bool keep_without_blocks(struct repair *repair, struct table_file *file) {
    const struct file_entry *entry = stopped_store_find(repair->stopped, table_file_id(file));
    struct store_report unheard;
    struct checked_table checked = {0};
    if (entry == NULL || entry->size != file->size)
        return false;
    store_report_init(&unheard, false, true, 1);
    store_report_begin(&unheard, entry->file);
    table_check(repair->stopped, entry, file, &unheard, &checked);
    bool keeps = checked.file != NULL && checked.lost_count > 0 && checked.problems == 0;
    for (uint32_t i = 0; keeps && i < checked.lost_count; i++) {
        const struct lost_block *lost = &checked.lost[i];
        table_file_lose_block(file, lost->handle.offset);
        /* Without its filter a table is asked for every key, and no read uses the index of a value
         * table: nothing is lost. */
        if (lost->handle.kind == BLOCK_FILTER ||
            (lost->handle.kind == BLOCK_INDEX &&
             table_properties(checked.file->table)->holds_values))
            continue;
        struct damage *damage = note_damage(repair, STORE_DAMAGE_BLOCK, entry->file);
        damage->offset = lost->handle.offset;
        damage->after = lost->after;
        buffer_append(&damage->from, buffer_bytes(&lost->from));
        buffer_append(&damage->to, buffer_bytes(&lost->to));
        repair_report_lost(&repair->said, damage);
    }
    checked_table_deinit(&checked);
    store_report_deinit(&unheard);
    return keeps;
}

/* With this size of its tail, a store takes the metadata of a value table for lost. It then checks
 * each value against its reference, and moves the sound ones to a new table. */
static bool rescue_values(struct repair *repair, struct table_file *file) {
    const struct file_entry *entry = stopped_store_find(repair->stopped, table_file_id(file));
    if (entry == NULL || entry->size < TABLE_FOOTER_SIZE)
        return false;
    file->size = entry->size;
    file->tail_size = TABLE_FOOTER_SIZE;
    repair->rescues_values = true;
    repair_report_say(&repair->said, "a value table is damaged: its values are checked one by "
                                     "one, and only those that fail are lost");
    return true;
}

static void lose_table(struct repair *repair, struct table_file *file) {
    struct damage *damage = note_damage(repair, STORE_DAMAGE_TABLE, table_file_id(file));
    buffer_append(&damage->from, table_file_smallest(file));
    buffer_append(&damage->to, table_file_largest(file));
    repair_report_lost(&repair->said, damage);
    if (stopped_store_find(repair->stopped, table_file_id(file)) != NULL)
        set_aside(repair, table_file_id(file));
    table_file_destroy(file);
}

/* Takes what is damaged of the tables out of what the manifest says. */
static void drop_damaged(struct repair *repair) {
    struct manifest_state *state = &repair->state;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < state->table_count; i++) {
        struct table_file *file = state->tables[i].file;
        bool sound = !store_report_has_damaged(&repair->report, table_file_id(file));
        if (sound || keep_without_blocks(repair, file) ||
            (state->tables[i].level == VERSION_VALUES && rescue_values(repair, file)))
            state->tables[kept++] = state->tables[i];
        else
            lose_table(repair, file);
    }
    state->table_count = kept;
}

/* Corrected totals alone would make the missing keys look deleted. With its data in quarantine, the
 * node first gives up what it knows, and then recounts. This kind of damage leaves the keys that
 * are present readable. */
static void doubt_absent_keys(struct repair *repair) {
    struct damage *damage = note_damage(repair, STORE_DAMAGE_MANIFEST, repair->found->file);
    buffer_put_u8(&damage->from, ENTRY_DATA);
    entry_key_partition_prefix(UINT16_MAX, &damage->to);
    repair_report_lost(&repair->said, damage);
    repair_report_say(&repair->said, "the Merkle trees do not match the data: no key is removed, "
                                     "and the node rebuilds them when it starts");
}

/* --- without a manifest ----------------------------------------------------------------------- */

static void add_table(struct repair *repair, uint32_t level, const struct table_file *file) {
    struct buffer payload = {0};
    manifest_put_added(&payload, level, file);
    bool added = manifest_state_apply(&repair->state, buffer_bytes(&payload));
    CHECK(added);
    buffer_deinit(&payload);
}

static bool is_listed(const struct repair *repair, uint64_t number) {
    return id_map_get(&repair->state.by_number, number) != NULL;
}

/* Lists the damaged value tables that a table refers to. False unless all are sound. */
static bool follow_uses(struct repair *repair, const struct table_file *user,
                        const struct id_map *sound) {
    bool is_whole = true;
    for (struct value_uses uses = value_uses_of(table_value_uses(user->table));
         value_uses_next(&uses);) {
        if (id_map_get(sound, uses.table) != NULL)
            continue;
        is_whole = false;
        /* If a new file got the number of one that is gone, references would lead into that. */
        if (uses.table >= repair->state.facts.next_file)
            repair->state.facts.next_file = uses.table + 1;
        struct table_file values = {.number = uses.table,
                                    .run = uses.table,
                                    .entry_count = 1,
                                    .smallest = user->smallest,
                                    .largest = user->largest};
        if (!is_listed(repair, uses.table) && rescue_values(repair, &values))
            add_table(repair, VERSION_VALUES, &values);
    }
    return is_whole;
}

/* Each table counts as a flush of its own: the larger its number, the younger it is taken for. But
 * a crash may leave a whole table of keys beside a value table that was never finished, and its
 * references would hide the sound copies. So tables with doubtful references rank oldest. */
static void rank_tables(struct repair *repair, const struct id_map *sound) {
    uint64_t run = 0;
    for (uint32_t takes_whole = 0; takes_whole < 2; takes_whole++) {
        for (size_t i = 0; i < repair->stopped->file_count; i++) {
            struct file_id id = repair->stopped->files[i].file;
            struct table_file *file = id.kind == FILE_TABLE ? id_map_get(sound, id.number) : NULL;
            if (file == NULL || file->smallest.size == 0 ||
                follow_uses(repair, file, sound) != (takes_whole == 1))
                continue;
            file->run = ++run;
            add_table(repair, table_properties(file->table)->holds_values ? VERSION_VALUES : 0,
                      file);
        }
    }
}

static void collect_tables(struct repair *repair) {
    const struct stopped_store *stopped = repair->stopped;
    struct checked_table *checked = calloc(stopped->file_count + 1, sizeof *checked);
    CHECK(checked != NULL);
    struct id_map sound = {0};
    for (size_t i = 0; i < stopped->file_count; i++) {
        const struct file_entry *entry = &stopped->files[i];
        if (entry->file.kind != FILE_TABLE)
            continue;
        store_report_begin(&repair->report, entry->file);
        table_check(stopped, entry, NULL, &repair->report, &checked[i]);
        store_report_end(&repair->report, "%" PRIu64 " entries", checked[i].entries);
        block_codec_deinit(&checked[i].context.codec);
        checked[i].context.codec = (struct block_codec){0};
        if (repair->report.file_problems == 0)
            id_map_put(&sound, entry->file.number, checked[i].file);
    }
    rank_tables(repair, &sound);
    for (size_t i = 0; i < stopped->file_count; i++) {
        struct file_id id = stopped->files[i].file;
        if (id.kind == FILE_TABLE && id_map_get(&sound, id.number) == NULL &&
            !is_listed(repair, id.number)) {
            set_aside(repair, id);
            repair_report_say(&repair->said, "lost: a table that no manifest tells of");
        }
        checked_table_deinit(&checked[i]);
    }
    id_map_deinit(&sound);
    free(checked);
}

/* The first sequence number in a segment, and the last of its valid records; false when there is
 * none. */
static bool segment_bounds(const struct stopped_store *stopped, const struct file_entry *entry,
                           uint64_t *first, uint64_t *last) {
    struct log_reader reader = {0};
    struct record record;
    *first = *last = 0;
    log_reader_open(&reader, entry->file, entry->size);
    for (;;) {
        enum log_reader_result result = log_reader_next(&reader, &record);
        if (result == LOG_READER_MORE) {
            if (!stopped_store_feed(stopped, &reader))
                break;
        } else if (result == LOG_READER_RECORD) {
            *first = *first == 0 ? record.sequence : *first;
            *last = record.sequence + record.count - 1;
        } else {
            break;
        }
    }
    log_reader_close(&reader);
    return *first != 0;
}

/* The longest row of segments at the end that follow one another is replayed whole: what tables
 * already hold of it is only written once more. */
static void collect_logs(struct repair *repair) {
    struct manifest_facts *facts = &repair->state.facts;
    uint64_t first, last, next = 0;
    facts->log_first = facts->open_from = facts->next_file;
    for (size_t i = 0; i < repair->stopped->file_count; i++) {
        const struct file_entry *entry = &repair->stopped->files[i];
        if (entry->file.kind != FILE_LOG || !segment_bounds(repair->stopped, entry, &first, &last))
            continue;
        if (first != next) {
            facts->log_first = facts->open_from = entry->file.number;
            facts->flushed_sequence = first - 1;
        }
        next = last + 1;
    }
}

static void rebuild(struct repair *repair) {
    collect_logs(repair);
    collect_tables(repair);
    repair_report_lost(&repair->said,
                       note_damage(repair, STORE_DAMAGE_MANIFEST, repair->found->file));
    repair_report_say(&repair->said,
                      "lost: which tables count. All that are sound are taken; keys that were "
                      "deleted or overwritten may show older values until the replicas have been "
                      "compared with");
    for (size_t i = 0; i < repair->stopped->file_count; i++) {
        if (repair->stopped->files[i].file.kind == FILE_MANIFEST)
            set_aside(repair, repair->stopped->files[i].file);
    }
}

static uint64_t number_after_all(const struct stopped_store *stopped) {
    uint64_t number = 0;
    for (size_t i = 0; i < stopped->file_count; i++) {
        if (stopped->files[i].file.number > number)
            number = stopped->files[i].file.number;
    }
    return number + 1;
}

void repair_plan(struct repair *repair) {
    repair->state = repair->found->state;
    repair->found->state = (struct manifest_state){0};
    bool holds = repair->found->finding == MANIFEST_HOLDS;
    if (!holds) {
        manifest_state_deinit(&repair->state);
        repair->state = (struct manifest_state){0};
    }
    struct manifest_facts *facts = &repair->state.facts;
    uint64_t unused = number_after_all(repair->stopped);
    facts->next_file = facts->next_file > unused ? facts->next_file : unused;
    facts->closed = false;
    if (holds)
        drop_damaged(repair);
    else
        rebuild(repair);
    if (repair->report.has_wrong_totals)
        doubt_absent_keys(repair);
    facts->rolled_back = facts->repaired = true;
}
