/* What recovery does about damage: it stops, or sets aside what cannot be trusted and goes on. */
#include "engine/store/recovery/recovery_state.h"

#include "engine/base/mark.h"

/* Reads never use the metadata of a value table: each reference has its value's place and checksum.
 * So the table stays, and only a value that fails that checksum is lost. The rewrite that follows
 * reads them all. */
static bool keep_values(struct store *store, struct table_file *file, struct effects *effects) {
    const struct file_entry *entry = recovery_find_file(store->recovery, table_file_id(file));
    if (!file->holds_values || entry == NULL || entry->size == 0)
        return false;
    table_close(file->table);
    file->table =
        table_open_bare(file->entry_count, file->size - file->tail_size, &store->cache->tables);
    quarantine_index(store, file, effects);
    return true;
}

bool recovery_lose_table(struct store *store, struct table_file *file, uint64_t offset,
                         const char *what, struct effects *effects) {
    if (!store->config.salvages) {
        recovery_fail(store, table_file_id(file), offset, what);
        return false;
    }
    if (keep_values(store, file, effects))
        return true;
    file->is_lost = true;
    quarantine_table(store, file, effects);
    return true;
}

void recovery_drop_lost_tables(struct store *store) {
    const struct table_list *opening = &store->recovery->opening;
    struct table_list lost = {0};
    for (uint32_t i = 0; i < opening->count; i++) {
        if (opening->items[i]->is_lost)
            table_list_add(&lost, opening->items[i]);
    }
    if (lost.count > 0)
        live_drop_lost_tables(store, &lost);
    table_list_deinit(&lost);
}

void recovery_set_segments_aside(struct store *store, struct file_id after) {
    const struct recovery *recovery = store->recovery;
    for (size_t i = 0; i < recovery->file_count; i++) {
        struct file_id file = recovery->files[i].file;
        if (recovery_segment_counts(store, file) && file.number > after.number)
            quarantine_set_aside(store, file);
    }
}

bool recovery_lose_log(struct store *store, struct file_id file, uint64_t offset, const char *what,
                       struct effects *effects) {
    struct recovery *recovery = store->recovery;
    if (!store->config.salvages) {
        recovery_fail(store, file, offset, what);
        return false;
    }
    MARK(store, LOG_DAMAGED);
    if (!recovery->log_is_lost)
        quarantine_all(store, STORE_DAMAGE_LOG, file, offset, effects);
    recovery->log_is_lost = true;
    recovery_set_segments_aside(store, file);
    return true;
}

void recovery_lose_all(struct store *store, struct file_id file, uint64_t offset, const char *what,
                       struct effects *effects) {
    struct recovery *recovery = store->recovery;
    if (!store->config.salvages) {
        recovery_fail(store, file, offset, what);
        return;
    }
    MARK(store, STORE_LOST);
    manifest_state_deinit(&recovery->state);
    for (size_t i = 0; i < recovery->file_count; i++)
        quarantine_set_aside(store, recovery->files[i].file);
    recovery->born = true;
    quarantine_all(store, STORE_DAMAGE_MANIFEST, file, offset, effects);
    recovery_start_anew(store, effects);
}
