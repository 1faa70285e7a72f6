#include "tests/store/support/checkpoint_host.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct manual_disk disk, other_disk;

struct store_host host, other;

void checkpoint_host_open(uint64_t seed) {
    struct store_config config = store_host_small_config();
    manual_disk_init(&disk, seed);
    manual_disk_init(&other_disk, seed);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
}

void checkpoint_host_close(void) {
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    manual_disk_deinit(&other_disk);
}

void checkpoint_host_write_some(uint32_t from, uint32_t to) {
    for (uint32_t key = from; key < to; key++) {
        while (store_host_write(&host, key % KEYS, 40 + key % 50) == STORE_BUSY)
            assert_true(store_host_step(&host));
        store_host_pump(&host);
        store_host_step(&host);
    }
}

uint32_t checkpoint_host_begin(void) {
    uint32_t number = 0;
    assert_int_equal(store_checkpoint(host.store, &number), STORE_OK);
    assert_int_equal(store_checkpoint_state(host.store, number), CHECKPOINT_MAKING);
    store_host_pump(&host);
    return number;
}

uint32_t checkpoint_host_make(void) {
    uint32_t number = checkpoint_host_begin();
    store_host_settle(&host);
    assert_int_equal(store_checkpoint_state(host.store, number), CHECKPOINT_COMPLETE);
    return number;
}

size_t checkpoint_host_count_files(void) {
    size_t count = 0;
    for (size_t i = 0; i < manual_disk_count(&disk, ANY_FILE); i++)
        count += manual_disk_file(&disk, ANY_FILE, i).checkpoint != 0;
    return count;
}

void checkpoint_host_expect_store(uint32_t checkpoint, uint64_t least) {
    manual_disk_restore(&other_disk, &disk, checkpoint);
    store_host_init(&other, &other_disk, &host.config);
    if (host.last > 0)
        store_host_copy_model(&other, &host);
    other.acknowledged_durable = least;
    other.acknowledged_written = least;
    assert_true(store_host_start(&other));
    store_host_check_recovered(&other, CRASH_LOSES);
    store_host_check(&other);
    assert_true(store_was_rolled_back(other.store));
    assert_false(store_was_born(other.store));
    store_host_deinit(&other);
}
