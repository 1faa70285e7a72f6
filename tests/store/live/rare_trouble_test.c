/* Disk trouble at places that drawn histories seldom hit. */
#include "engine/store/table/table_format.h"
#include "tests/store/support/lossy_host.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_close_outlasts_a_refusal_of_any_of_its_writes(void **state) {
    bool was_hit = true;
    for (uint64_t operation = 1; was_hit; operation++) {
        (void)lossy_host_open(state);
        lossy_host_write_all();
        store_host_settle(&lossy_host);
        lossy_disk.fail_writes = true;
        lossy_disk.fail_status = DISK_FULL;
        lossy_disk.fail_at = lossy_disk.eligible + operation;
        assert_true(store_host_close(&lossy_host));
        was_hit = lossy_disk.eligible >= lossy_disk.fail_at;
        lossy_disk.fail_at = 0;
        store_host_crash(&lossy_host, CRASH_LOSES);
        assert_true(store_host_start(&lossy_host));
        store_host_check(&lossy_host);
        (void)lossy_host_close(state);
    }
}

static uint32_t count_entries(bool reverse) {
    struct store_range range = {.reverse = reverse};
    struct store_cursor *cursor = store_cursor_open(lossy_host.store, &range, NULL);
    struct store_entry entry;
    enum store_status status;
    uint32_t count = 0;
    while ((status = store_host_next(&lossy_host, cursor, &entry)) == STORE_OK)
        count++;
    assert_int_equal(status, STORE_ABSENT);
    store_cursor_close(cursor);
    return count;
}

/* The places lie in the partitions of filter and index. */
static void cursors_pass_over_just_what_is_lost_of_a_partitioned_table(void **state) {
    enum { PLACES = 23 };
    uint32_t most_lost = 0;
    for (size_t place = 0; place < PLACES; place++) {
        (void)lossy_host_open(state);
        lossy_host.config.partition_above = 100;
        lossy_host.config.salvages = true;
        lossy_host.config.cache_bytes = 0;
        lossy_host.config.block_bytes = 64;
        lossy_host.config.memtable_bytes = lossy_host.config.table_bytes = 1 << 20;
        lossy_host_reopen();
        lossy_host_write_all();
        lossy_host_reopen();
        struct file_id table = manual_disk_last(&lossy_disk, FILE_TABLE);
        struct bytes file = manual_disk_bytes(&lossy_disk, table);
        struct table_footer footer;
        assert_int_equal(
            table_footer_parse(bytes_slice(file, file.size - TABLE_FOOTER_SIZE, TABLE_FOOTER_SIZE),
                               &footer),
            TABLE_OK);
        manual_disk_flip(&lossy_disk, table,
                         footer.data_end + footer.partitions_size * place / PLACES, 1);
        uint32_t lost = lossy_host_corrupt();
        assert_int_equal(count_entries(true), LOSSY_KEYS - lost);
        assert_int_equal(count_entries(false), LOSSY_KEYS - lost);
        most_lost = lost > most_lost ? lost : most_lost;
        (void)lossy_host_close(state);
    }
    assert_in_range(most_lost, 2, LOSSY_KEYS / 2);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_close_outlasts_a_refusal_of_any_of_its_writes),
        cmocka_unit_test(cursors_pass_over_just_what_is_lost_of_a_partitioned_table),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
