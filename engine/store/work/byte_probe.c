#include "engine/store/work/byte_probe.h"

#include "engine/base/hash.h"
#include "engine/store/memtable/memtables.h"

enum { FRACTION_WHOLE = 1 << 16 };

/* The place in `to` bytes that corresponds to `at` in `of` bytes. */
static uint64_t scaled(uint64_t at, uint64_t of, uint64_t to) {
    return at * FRACTION_WHOLE / of * to / FRACTION_WHOLE;
}

static void on_read(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    (void)store, (void)effects;
    struct byte_probe *probe = wait->owner;
    const struct table *table = probe->file->table;
    bool is_index = probe->handle.kind == BLOCK_INDEX;
    struct buffer *to = is_index ? &probe->index : &probe->contents;
    buffer_clear(to);
    probe->has_failed = done->status != DISK_OK ||
                        table_block_unpack(table, &probe->handle, done->bytes, to) != TABLE_OK;
    if (is_index && !probe->has_failed)
        table_window_set(&probe->window, table, &probe->handle, buffer_bytes(to));
}

/* True when the block is the one that was read last. Otherwise it is asked for. */
static bool fetch(struct byte_probe *probe, struct store *store, const struct table_file *file,
                  const struct block_handle *handle, struct effects *effects) {
    if (probe->file == file && probe->handle.offset == handle->offset)
        return true;
    probe->file = file;
    probe->handle = *handle;
    probe->has_failed = table_file_lacks(file, handle->offset);
    if (!probe->has_failed)
        effects_read(effects, tickets_draw(&store->tickets, &probe->wait), table_file_id(file),
                     handle->offset, handle->size);
    return false;
}

/* Index and filter shrink with the entries, so their bytes are spread over the data blocks. */
void byte_probe_begin(struct byte_probe *probe, struct store *store, uint64_t position) {
    struct version *version = store->live->version;
    CHECK(probe->version == NULL && position < version_bytes(version));
    const struct version_level *level = version->levels;
    for (; position >= level->bytes; level++)
        position -= level->bytes;
    struct table_file *const *file = level->tables;
    for (; position >= (*file)->size; file++)
        position -= (*file)->size;
    version_acquire(version);
    *probe = (struct byte_probe){
        .version = version,
        .origin = *file,
        .offset = scaled(position, (*file)->size, table_data_end((*file)->table)),
        .wait = {.complete = on_read, .owner = probe},
        .has_failed = table_partition_count((*file)->table) == 0,
    };
}

void byte_probe_end(struct byte_probe *probe, struct store *store) {
    if (probe->version != NULL)
        live_release_version(store, probe->version);
    buffer_deinit(&probe->key);
    buffer_deinit(&probe->contents);
    buffer_deinit(&probe->index);
    *probe = (struct byte_probe){0};
}

/* --- the key ---------------------------------------------------------------------------------- */

static void take_key_from_block(struct byte_probe *probe) {
    struct block_cursor cursor = {0};
    if (block_cursor_open(&cursor, buffer_bytes(&probe->contents)) == TABLE_OK)
        block_cursor_first(&cursor);
    uint64_t at =
        scaled(probe->offset - probe->handle.offset, probe->handle.size, cursor.restarts_at);
    while (cursor.valid && cursor.next_at <= at)
        block_cursor_next(&cursor);
    if (cursor.valid)
        buffer_append(&probe->key, cursor.key);
    block_cursor_deinit(&cursor);
}

static bool memtable_hides(const struct memtable *memtable, struct bytes key) {
    const struct memtable_entry *entry = memtable_seek(memtable, key);
    return (entry != NULL && bytes_equal(memtable_entry_key(entry), key)) ||
           removed_ranges_find(&memtable->removed, key) != NULL;
}

static bool memtables_hide(const struct memtables *memtables, struct bytes key) {
    bool hides = memtables->open != NULL && memtable_hides(memtables->open, key);
    for (uint32_t i = 0; !hides && i < memtables->frozen_count; i++)
        hides = memtable_hides(memtables->frozen[i], key);
    return hides;
}

/* The index of a value table has whole keys, so a large value is never read. */
static void find_key(struct byte_probe *probe, struct store *store, struct effects *effects) {
    const struct table *table = probe->origin->table;
    struct block_handle handle;
    struct bytes separator;
    enum table_answer answer =
        table_block_around(table, &probe->window, probe->offset, &handle, &separator);
    if (answer == TABLE_HAS_BLOCK && table_properties(table)->holds_values)
        buffer_append(&probe->key, separator);
    else if (fetch(probe, store, probe->origin, &handle, effects))
        take_key_from_block(probe);
    else
        return;
    probe->has_failed = probe->key.size == 0;
    probe->is_hidden =
        !probe->has_failed && memtables_hide(store->memtables, buffer_bytes(&probe->key));
}

/* --- the walk --------------------------------------------------------------------------------- */

static enum byte_fate look_into_block(struct byte_probe *probe, struct wall_time wall) {
    struct bytes value;
    bool removed = false;
    enum block_find found = block_find(buffer_bytes(&probe->contents), buffer_bytes(&probe->key),
                                       &value, &removed, &probe->expires);
    if (found != BLOCK_FIND_PRESENT && found != BLOCK_FIND_REFERENCE)
        return BYTE_UNKNOWN;
    bool refers_to_origin =
        found == BLOCK_FIND_REFERENCE && value_reference_of(value).table == probe->origin->number;
    if (probe->file != probe->origin && !refers_to_origin) {
        bool is_swept =
            probe->run < probe->version->run_count && probe->file->swept != TABLE_SWEPT_NOT;
        probe->is_under_sweep |= is_swept;
        probe->is_hidden |= !is_swept;
        return BYTE_UNKNOWN;
    }
    probe->holder = probe->file->number;
    if (probe->is_hidden || has_expired(probe->expires, wall))
        return BYTE_HIDDEN;
    return removed || probe->is_under_sweep ? BYTE_AWAITS_MERGE : BYTE_NEEDED;
}

/* The block that may have the key, or the part of the index that leads there. */
static bool locate(const struct byte_probe *probe, const struct table_file *file,
                   struct block_handle *handle) {
    struct bytes key = buffer_bytes(&probe->key);
    uint32_t position;
    return table_file_overlaps(file, key, key) &&
           table_may_contain(file->table, key, hash64(key), handle) != TABLE_FILTER_EXCLUDES &&
           table_find_block(file->table, &probe->window, key, &position, handle) != TABLE_NO_BLOCK;
}

static enum byte_fate ask_run(struct byte_probe *probe, struct store *store,
                              struct effects *effects) {
    if (probe->run == probe->version->all_runs)
        return BYTE_UNREFERENCED;
    struct bytes key = buffer_bytes(&probe->key);
    const struct table_file *file = table_run_find(&probe->version->runs[probe->run], key);
    struct block_handle handle;
    enum byte_fate fate = BYTE_UNKNOWN;
    if (file != NULL && locate(probe, file, &handle)) {
        if (!fetch(probe, store, file, &handle, effects))
            return BYTE_UNKNOWN;
        fate = look_into_block(probe, store->wall);
    }
    probe->is_hidden |= file != NULL && removed_ranges_find(table_ranges(file->table), key) != NULL;
    probe->run++;
    return fate;
}

enum byte_fate byte_probe_advance(struct byte_probe *probe, struct store *store,
                                  struct effects *effects) {
    enum byte_fate fate = BYTE_UNKNOWN;
    while (fate == BYTE_UNKNOWN && !probe->wait.pending) {
        if (probe->has_failed) {
            probe->expires = (struct wall_time){0};
            return BYTE_NEEDED;
        }
        if (probe->key.size == 0)
            find_key(probe, store, effects);
        else
            fate = ask_run(probe, store, effects);
    }
    return fate;
}
