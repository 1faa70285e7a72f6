#include "tests/store/support/lost_block.h"

#include "engine/base/hash.h"
#include "engine/store/live/live.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct file_id lost_block_of(uint32_t key) {
    struct buffer name = {0};
    store_host_key(key, &name);
    for (uint32_t level = 0; level < VERSION_LEVELS; level++) {
        const struct version_level *tables = &lossy_host.store->live->version->levels[level];
        for (uint32_t i = 0; i < tables->count; i++) {
            struct table_file *file = tables->tables[i];
            struct table_window window = {0};
            uint32_t position;
            struct block_handle handle;
            if (!table_file_overlaps(file, buffer_bytes(&name), buffer_bytes(&name)) ||
                table_may_contain(file->table, buffer_bytes(&name), hash64(buffer_bytes(&name)),
                                  &handle) != TABLE_FILTER_PASSES ||
                table_find_block(file->table, &window, buffer_bytes(&name), &position, &handle) !=
                    TABLE_HAS_BLOCK)
                continue;
            manual_disk_flip(&lossy_disk, table_file_id(file), handle.offset + 7, 4);
            buffer_deinit(&name);
            return table_file_id(file);
        }
    }
    fail_msg("no table has key %u", key);
    return (struct file_id){0};
}
