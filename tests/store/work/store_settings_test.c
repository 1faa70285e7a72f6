/* What a store is told of its files shows in them, however long it works. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/store/live/live.h"
#include "tests/store/support/store_host.h"

enum {
    WRITES = 6000,
    KEYS = 150,
    VALUE_SIZE = 100,
    MANIFEST_BYTES = 3000,
    LAST = STORE_LEVELS - 1
};

struct manual_disk disk;
static struct store_host host;

static void check_tables(bool *has_flush, bool *has_merged) {
    for (uint32_t level = 0; level < STORE_LEVELS; level++) {
        const struct version_level *tables = &host.store->live->version->levels[level];
        for (uint32_t i = 0; i < tables->count; i++) {
            const struct table_file *file = tables->tables[i];
            enum block_compression found = table_properties(file->table)->compression;
            assert_true(file->size < 2 * host.config.table_bytes);
            /* Some go down as they are. */
            assert_true(found == host.config.compression[level] ||
                        found == host.config.compression[0]);
            *has_flush |= level == 0 && found == COMPRESSION_NONE;
            *has_merged |= level == LAST && found == COMPRESSION_ZSTD;
        }
    }
}

static void work_with(uint32_t spares) {
    struct store_config config = store_host_small_config();
    config.sync = STORE_SYNC_NEVER;
    config.manifest_bytes = MANIFEST_BYTES;
    config.log_spares = spares;
    config.compression[0] = COMPRESSION_NONE;
    for (uint32_t level = 1; level < STORE_LEVELS; level++)
        config.compression[level] = COMPRESSION_ZSTD;
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    host.keys = KEYS;
    assert_true(store_host_start(&host));
    bool has_flush = false, has_merged = false;
    for (uint32_t i = 0; i < WRITES; i++) {
        while (store_host_write(&host, i * 7 % KEYS, VALUE_SIZE) == STORE_BUSY)
            assert_true(store_host_step(&host));
        store_host_pump(&host);
        check_tables(&has_flush, &has_merged);
        uint64_t manifest = manual_disk_size(&disk, manual_disk_last(&disk, FILE_MANIFEST));
        assert_true(manifest < 4 * (uint64_t)MANIFEST_BYTES);
    }
    assert_true(has_flush && has_merged);
    store_host_settle(&host);
    /* Beside the spares, the open one and the next. */
    assert_in_range(manual_disk_count(&disk, FILE_LOG), 1, spares + 2);
    store_host_check(&host);
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static void files_are_as_they_are_to_be(void **state) {
    (void)state;
    for (uint32_t spares = 0; spares <= STORE_LOG_SPARES_MAX; spares++)
        work_with(spares);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(files_are_as_they_are_to_be)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
