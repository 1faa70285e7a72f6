#include "engine/store/read/value_windows.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"

enum { USES_MAX = 3, VALUES_PER_WINDOW_MIN = 6 };

void value_windows_deinit(struct value_windows *windows) {
    memory_release(windows->counters);
}

static uint64_t hash_of(const struct value_reference *reference, uint64_t windows_back) {
    return hash_mix(reference->table, reference->block.offset / VALUE_WINDOW_BYTES - windows_back);
}

static uint32_t tag_of(uint64_t hash) {
    return (uint32_t)(hash >> 32) & ~(uint32_t)USES_MAX;
}

static uint32_t uses_of(const struct value_windows *windows, uint64_t hash) {
    uint32_t uses = windows->counters[hash % VALUE_WINDOW_COUNTERS] ^ tag_of(hash);
    return uses <= USES_MAX ? uses : 0;
}

void value_windows_note_use(struct value_windows *windows,
                            const struct value_reference *reference) {
    if (windows->counters == NULL)
        windows->counters =
            memory_allocate_zeroed(VALUE_WINDOW_COUNTERS, sizeof *windows->counters);
    uint64_t hash = hash_of(reference, 0);
    windows->counters[hash % VALUE_WINDOW_COUNTERS] =
        tag_of(hash) | min_u32(uses_of(windows, hash) + 1, USES_MAX);
}

bool value_window_is_worth_reading(const struct value_windows *windows,
                                   const struct value_reference *reference) {
    return windows->counters != NULL &&
           reference->block.size <= VALUE_WINDOW_BYTES / VALUES_PER_WINDOW_MIN &&
           (uses_of(windows, hash_of(reference, 0)) == USES_MAX ||
            uses_of(windows, hash_of(reference, 1)) == USES_MAX);
}

/* It overlaps the next one, so that its last value is whole if that is about as large as this. */
struct block_handle value_window_of(const struct table_file *file,
                                    const struct value_reference *reference) {
    uint64_t offset = reference->block.offset / VALUE_WINDOW_BYTES * VALUE_WINDOW_BYTES;
    uint64_t size = VALUE_WINDOW_BYTES + reference->block.size * 5 / 4;
    return (struct block_handle){.offset = offset | BLOCK_OFFSET_RAW,
                                 .size = min_u64(size, file->size - offset)};
}

bool value_window_unpack(struct bytes window, const struct table_file *file,
                         const struct value_reference *reference, struct buffer *contents) {
    const struct block_handle *block = &reference->block;
    uint64_t at = block->offset % VALUE_WINDOW_BYTES;
    buffer_clear(contents);
    return at <= window.size && block->size <= window.size - at &&
           table_block_unpack(file->table, block, bytes_slice(window, at, block->size), contents) ==
               TABLE_OK;
}

bool value_ends_its_window(const struct value_reference *reference) {
    return reference->block.offset % VALUE_WINDOW_BYTES + reference->block.size >=
           VALUE_WINDOW_BYTES;
}
