#include "engine/store/store_pin.h"

#include "engine/base/disk_status.h"
#include "engine/base/list.h"
#include "engine/base/min_max.h"
#include "engine/store/log/log.h"
#include "engine/store/work/work.h"

enum { SCRUB_SPAN_BYTES = 64 << 10, SCRUB_SPAN_BLOCKS_MIN = 16 };

struct scrub {
    struct table_file *file; /* null: none is under way */
    uint32_t position;
    struct block_handle handle; /* of the block that is being read */
    bool has_failed_once, reads_tail, reads_span;
    uint64_t span_from, span_to; /* the last read of many blocks */
    struct buffer span;          /* what has come of it */
    struct table_window window;
    struct buffer index; /* that the window shows */
};

struct store_pin {
    struct store *store;
    uint64_t sequence;       /* of the last write before it was opened */
    struct version *version; /* null until it is ready */
    bool has_later_writes;
    bool is_for_backup;
    LIST_OF(struct file_entry) files;
    struct buffer frame;
    struct bytes manifest; /* within the frame */

    struct disk_wait wait;
    enum disk_status status;
    struct file_id file;
    uint64_t offset, left; /* of what follows the last read in that file */
    uint64_t expected;     /* bytes of the read */
    struct buffer bytes;
    struct scrub scrub;
};

/* --- scrubbing -------------------------------------------------------------------------------- */

static bool scrub_take(struct store_pin *pin, struct bytes raw) {
    struct scrub *scrub = &pin->scrub;
    bool is_index = scrub->handle.kind == BLOCK_INDEX;
    struct buffer *contents = is_index ? &scrub->index : &pin->bytes;
    if (is_index)
        scrub->window = (struct table_window){0};
    buffer_clear(contents);
    bool is_sound =
        raw.size == scrub->handle.size &&
        table_block_unpack(scrub->file->table, &scrub->handle, raw, contents) == TABLE_OK;
    if (is_sound && is_index)
        table_window_set(&scrub->window, scrub->file->table, &scrub->handle,
                         buffer_bytes(contents));
    scrub->position += is_sound && !is_index;
    buffer_clear(&pin->bytes);
    return is_sound;
}

static void scrub_read(struct store_pin *pin, uint64_t offset, uint64_t size,
                       struct effects *effects) {
    effects_read(effects, tickets_draw(&pin->store->tickets, &pin->wait),
                 table_file_id(pin->scrub.file), offset, size);
    effects->items[effects->count - 1].is_uncached = true;
}

/* True when the block was sound in the last span. Otherwise a read is under way. Only a block's own
 * reads count against it, so it is read alone when its span has failed it. */
static bool scrub_block(struct store_pin *pin, struct effects *effects) {
    struct scrub *scrub = &pin->scrub;
    const struct block_handle *block = &scrub->handle;
    uint64_t data_end = table_data_end(scrub->file->table), at = block->offset - scrub->span_from;
    bool shares = block->kind == BLOCK_DATA && block->size < SCRUB_SPAN_BYTES / 2 &&
                  table_properties(scrub->file->table)->block_count >= SCRUB_SPAN_BLOCKS_MIN;
    if (shares && block->offset + block->size > scrub->span_to) {
        scrub->reads_span = true;
        scrub->span_from = block->offset;
        scrub->span_to = block->offset + SCRUB_SPAN_BYTES;
        scrub_read(pin, block->offset, min_u64(SCRUB_SPAN_BYTES, data_end - block->offset),
                   effects);
        return false;
    }
    if (shares && at < scrub->span.size && block->size <= scrub->span.size - at &&
        scrub_take(pin, bytes_slice(buffer_bytes(&scrub->span), at, block->size)))
        return true;
    scrub_read(pin, block->offset, block->size, effects);
    return false;
}

/* Goes on to the next read of blocks that are not known to be lost, or to the last one. */
static void scrub_next(struct store_pin *pin, struct effects *effects) {
    struct scrub *scrub = &pin->scrub;
    const struct table *table = scrub->file->table;
    enum table_answer answer;
    while ((answer = table_block_at(table, &scrub->window, scrub->position, &scrub->handle)) !=
           TABLE_NO_BLOCK) {
        if (table_file_lacks(scrub->file, scrub->handle.offset))
            scrub->position = answer == TABLE_HAS_BLOCK
                                  ? scrub->position + 1
                                  : table_partition_end(table, &scrub->handle);
        else if (!scrub_block(pin, effects))
            return;
    }
    scrub->reads_tail = true;
    scrub_read(pin, scrub->file->size - scrub->file->tail_size, scrub->file->tail_size, effects);
}

/* The metadata is in memory, so no key is lost if the table is rewritten before the next start. */
static void scrub_tail(struct store_pin *pin, const struct disk_done *done,
                       struct effects *effects) {
    struct table_file *file = pin->scrub.file;
    struct table_file again = {
        .number = file->number, .size = file->size, .tail_size = file->tail_size};
    bool is_sound = done->status == DISK_OK &&
                    table_file_open(&again, done->bytes, &pin->store->cache->tables) == TABLE_OK;
    table_close(again.table);
    if (!is_sound) {
        quarantine_metadata(pin->store, file, effects);
        compaction_reconsider(&pin->store->work->compaction);
    }
    pin->scrub.file = NULL;
}

static void scrub_lose(struct store_pin *pin, enum disk_status status, struct effects *effects) {
    struct scrub *scrub = &pin->scrub;
    struct bytes before, key = {0};
    if (table_properties(scrub->file->table)->holds_values && scrub->handle.kind == BLOCK_DATA)
        table_block_range(scrub->file->table, &scrub->window, scrub->handle.offset, &before, &key);
    if (status == DISK_ERROR &&
        unreadable_keep(pin->store, scrub->file, &scrub->handle, key, effects))
        pin->status = status;
    else if (key.size > 0)
        quarantine_value(pin->store, scrub->file, &scrub->handle, key, effects);
    else
        quarantine_block(pin->store, scrub->file, &scrub->handle, effects);
}

static void on_scrubbed(struct store_pin *pin, const struct disk_done *done,
                        struct effects *effects) {
    struct scrub *scrub = &pin->scrub;
    const struct live *live = pin->store->live;
    /* Of a table that compaction has replaced since, the store needs nothing. */
    bool matters = live->phase == STORE_PHASE_SERVING && live->closing == CLOSE_NOT_ASKED &&
                   version_table(live->version, scrub->file->number) != NULL;
    if (disk_status_is_refusal(done->status))
        pin->status = done->status;
    if (!matters || pin->status != DISK_OK) {
        scrub->file = NULL;
        return;
    }
    if (scrub->reads_tail) {
        scrub_tail(pin, done, effects);
        return;
    }
    struct bytes raw = done->status == DISK_OK ? done->bytes : (struct bytes){0};
    if (scrub->reads_span) {
        scrub->reads_span = false;
        buffer_clear(&scrub->span);
        buffer_append(&scrub->span, raw);
        scrub_next(pin, effects);
        return;
    }
    bool is_sound = scrub_take(pin, raw);
    if (!is_sound && scrub->has_failed_once)
        scrub_lose(pin, done->status, effects);
    scrub->has_failed_once = !is_sound && !scrub->has_failed_once;
    if (pin->status == DISK_OK)
        scrub_next(pin, effects);
    else
        scrub->file = NULL;
}

bool store_pin_scrub(struct store_pin *pin, struct file_id file, struct effects *effects) {
    CHECK(!pin->wait.pending);
    struct table_file *table = version_table(pin->version, file.number);
    if (table == NULL || !file_equal(table_file_id(table), file))
        return false;
    pin->scrub = (struct scrub){.file = table, .index = pin->scrub.index, .span = pin->scrub.span};
    pin->left = 0;
    pin->status = DISK_OK;
    buffer_clear(&pin->bytes);
    scrub_next(pin, effects);
    return true;
}

/* --- pinning and reading ---------------------------------------------------------------------- */

static void on_read(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    (void)store;
    struct store_pin *pin = wait->owner;
    if (pin->scrub.file != NULL) {
        on_scrubbed(pin, done, effects);
        return;
    }
    bool is_short = done->status == DISK_OK && done->bytes.size != pin->expected;
    pin->status = is_short ? DISK_ERROR : done->status;
    if (pin->status == DISK_OK)
        buffer_append(&pin->bytes, done->bytes);
}

enum store_status store_pin_open(struct store *store, struct store_pin **pin) {
    /* Acquiring a snapshot freezes the memtable, which starts its flush. */
    struct store_snapshot *frozen;
    enum store_status status = store_snapshot_acquire(store, &frozen);
    if (status != STORE_OK)
        return status;
    store_snapshot_release(frozen);
    *pin = memory_allocate(sizeof **pin);
    **pin = (struct store_pin){.store = store,
                               .sequence = store->log->next_sequence - 1,
                               .is_for_backup = true,
                               .wait = {.complete = on_read, .owner = *pin}};
    value_gc_note_backup(store, true);
    return STORE_OK;
}

struct store_pin *store_pin_scrub_older(struct store *store, struct file_entry *table,
                                        struct effects *effects) {
    struct version *version = store->live->version;
    const struct table_file *next = NULL;
    for (uint32_t level = 0; level < VERSION_ALL_LEVELS; level++) {
        for (uint32_t i = 0; i < version->levels[level].count; i++) {
            const struct table_file *file = version->levels[level].tables[i];
            if (file->number < table->file.number && !file->lacks_index &&
                (next == NULL || file->number > next->number))
                next = file;
        }
    }
    if (next == NULL)
        return NULL;
    *table = (struct file_entry){table_file_id(next), next->size};
    struct store_pin *pin = memory_allocate(sizeof *pin);
    *pin = (struct store_pin){
        .store = store, .version = version, .wait = {.complete = on_read, .owner = pin}};
    version_acquire(version);
    bool has_begun = store_pin_scrub(pin, table->file, effects);
    CHECK(has_begun);
    return pin;
}

void store_pin_close(struct store_pin *pin) {
    if (pin->version != NULL)
        live_release_version(pin->store, pin->version);
    if (pin->is_for_backup)
        value_gc_note_backup(pin->store, false);
    pin->store->step_wanted = true; /* to remove the tables that only this pin kept */
    LIST_DEINIT(&pin->files);
    buffer_deinit(&pin->frame);
    buffer_deinit(&pin->bytes);
    buffer_deinit(&pin->scrub.index);
    buffer_deinit(&pin->scrub.span);
    memory_release(pin);
}

bool store_pin_is_ready(struct store_pin *pin) {
    struct store *store = pin->store;
    uint64_t flushed = store->live->facts.flushed_sequence;
    if (pin->version != NULL || flushed < pin->sequence)
        return pin->version != NULL;
    pin->has_later_writes = flushed > pin->sequence;
    pin->version = store->live->version;
    version_acquire(pin->version);
    for (uint32_t level = 0; level < VERSION_ALL_LEVELS; level++) {
        for (uint32_t i = 0; i < pin->version->levels[level].count; i++) {
            const struct table_file *table = pin->version->levels[level].tables[i];
            *LIST_ADD(&pin->files) = (struct file_entry){table_file_id(table), table->size};
        }
    }
    struct file_id file = {.kind = FILE_MANIFEST, .number = live_draw_number(store)};
    pin->manifest = checkpoint_encode_manifest(store, pin->version, flushed, file, &pin->frame);
    *LIST_ADD(&pin->files) = (struct file_entry){file, pin->manifest.size};
    return true;
}

bool store_pin_has_later_writes(const struct store_pin *pin) {
    return pin->has_later_writes;
}

uint32_t store_pin_file_count(const struct store_pin *pin) {
    return pin->files.count;
}

struct file_entry store_pin_file(const struct store_pin *pin, uint32_t index) {
    CHECK(index < pin->files.count);
    return pin->files.items[index];
}

void store_pin_read_more(struct store_pin *pin, uint64_t size, struct effects *effects) {
    CHECK(!pin->wait.pending && pin->status == DISK_OK && pin->left > 0);
    pin->expected = min_u64(size, pin->left);
    if (pin->file.kind == FILE_MANIFEST)
        buffer_append(&pin->bytes, bytes_slice(pin->manifest, pin->offset, pin->expected));
    else
        effects_read(effects, tickets_draw(&pin->store->tickets, &pin->wait), pin->file,
                     pin->offset, pin->expected);
    pin->offset += pin->expected;
    pin->left -= pin->expected;
}

uint64_t store_pin_bytes_left(const struct store_pin *pin) {
    return pin->left;
}

bool store_pin_read(struct store_pin *pin, struct file_id file, uint64_t offset, uint64_t size,
                    struct effects *effects) {
    CHECK(!pin->wait.pending);
    uint32_t index = 0;
    while (index < pin->files.count && !file_equal(pin->files.items[index].file, file))
        index++;
    if (index == pin->files.count || offset >= pin->files.items[index].size)
        return false;
    pin->file = file;
    pin->offset = offset;
    pin->left = pin->files.items[index].size - offset;
    pin->status = DISK_OK;
    buffer_clear(&pin->bytes);
    store_pin_read_more(pin, size, effects);
    return true;
}

bool store_pin_outcome(const struct store_pin *pin, enum disk_status *status, struct bytes *bytes) {
    *status = pin->status;
    *bytes = buffer_bytes(&pin->bytes);
    return !pin->wait.pending;
}
