#include "engine/store/store_pin.h"

#include "engine/base/list.h"
#include "engine/store/log/log.h"
#include "engine/store/work/work.h"

struct store_pin {
    struct store *store;
    uint64_t sequence;       /* of the last write before it was opened */
    struct version *version; /* null until it is ready */
    bool has_later_writes;
    LIST_OF(struct file_entry) files;
    struct buffer frame;
    struct bytes manifest; /* within the frame */

    struct disk_wait wait;
    enum disk_status status;
    uint64_t expected; /* bytes of the read */
    struct buffer bytes;
};

static void on_read(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    (void)store, (void)effects;
    struct store_pin *pin = wait->owner;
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
                               .wait = {.complete = on_read, .owner = *pin}};
    return STORE_OK;
}

void store_pin_close(struct store_pin *pin) {
    if (pin->version != NULL)
        live_release_version(pin->store, pin->version);
    pin->store->step_wanted = true; /* to remove the tables that only this pin kept */
    LIST_DEINIT(&pin->files);
    buffer_deinit(&pin->frame);
    buffer_deinit(&pin->bytes);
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
    for (uint32_t level = 0; level < VERSION_LEVELS; level++) {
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

bool store_pin_read(struct store_pin *pin, struct file_id file, uint64_t offset, uint64_t size,
                    struct effects *effects) {
    CHECK(!pin->wait.pending);
    uint32_t index = 0;
    while (index < pin->files.count && !file_equal(pin->files.items[index].file, file))
        index++;
    if (index == pin->files.count || offset >= pin->files.items[index].size)
        return false;
    uint64_t left = pin->files.items[index].size - offset;
    pin->expected = size < left ? size : left;
    pin->status = DISK_OK;
    buffer_clear(&pin->bytes);
    if (file.kind == FILE_MANIFEST)
        buffer_append(&pin->bytes, bytes_slice(pin->manifest, offset, pin->expected));
    else
        effects_read(effects, tickets_draw(&pin->store->tickets, &pin->wait), file, offset,
                     pin->expected);
    return true;
}

bool store_pin_outcome(const struct store_pin *pin, enum disk_status *status, struct bytes *bytes) {
    *status = pin->status;
    *bytes = buffer_bytes(&pin->bytes);
    return !pin->wait.pending;
}
