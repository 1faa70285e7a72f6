/* Many readers at once share a cache that holds nearly nothing. Each must get its answer, and
 * together they must not read more of the disk than one after the other. */
#include "tests/store/support/store_host.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum { READERS_MAX = 300, SCANNERS = 50, WRITES = 2500 };

struct manual_disk disk;
static struct store_host host;

static void make_store(uint64_t cache_bytes, uint32_t value_bytes) {
    struct store_config config = store_host_small_config();
    config.cache_bytes = cache_bytes;
    config.partition_above = 100; /* filters and indexes are blocks, too */
    struct prng prng;
    prng_init(&prng, 7, 7);
    manual_disk_init(&disk, 7);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (int i = 0; i < WRITES; i++) {
        (void)store_host_write(&host, prng_below(&prng, STORE_HOST_KEYS),
                               prng_below(&prng, value_bytes));
        store_host_pump(&host);
        (void)store_host_step(&host);
    }
    store_host_settle(&host);
}

static void finish(void) {
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static uint64_t blocks_read(void) {
    struct store_figures figures;
    store_figures(host.store, &figures);
    return figures.blocks_read;
}

/* The reader's waiter is its number, from 1. True when it has its answer. */
static bool ask_get(uint64_t reader, uint32_t stride) {
    struct buffer key = {0};
    struct bytes value;
    uint32_t number = (uint32_t)(reader * stride % STORE_HOST_KEYS);
    store_host_key(number, &key);
    effects_clear(&host.effects);
    enum store_status status =
        store_get(host.store, buffer_bytes(&key), reader, &value, &host.effects);
    manual_disk_take(&disk, &host.effects);
    assert_true(status != STORE_OK || store_host_is_value(&host, host.held[number], value));
    assert_true(status == STORE_OK || status == STORE_ABSENT || status == STORE_NEED_BLOCK);
    buffer_deinit(&key);
    return status != STORE_NEED_BLOCK;
}

/* The first key from this one on. */
static bool ask_scan(uint64_t reader, uint32_t stride) {
    struct buffer from = {0};
    struct store_entry entry;
    store_host_key((uint32_t)(reader * stride % STORE_HOST_KEYS), &from);
    effects_clear(&host.effects);
    enum store_status status = store_scan(host.store, (struct bytes){0}, buffer_bytes(&from), false,
                                          reader, &entry, &host.effects);
    manual_disk_take(&disk, &host.effects);
    assert_true(status == STORE_OK || status == STORE_ABSENT || status == STORE_NEED_BLOCK);
    buffer_deinit(&from);
    return status != STORE_NEED_BLOCK;
}

/* Once. */
static void let_disk_work(void) {
    struct disk_done done;
    assert_true(manual_disk_perform(&disk, &done));
    effects_clear(&host.effects);
    assert_true(store_on_disk(host.store, &done, host.now, &host.effects));
    manual_disk_take(&disk, &host.effects);
}

/* All ask at once, then each again when the store says so. Returns how many blocks were read for
 * them. */
static uint64_t read_at_once(bool (*ask)(uint64_t, uint32_t), uint32_t readers, uint32_t stride) {
    uint64_t before = blocks_read(), waiter;
    uint32_t waiting = 0;
    for (uint64_t reader = 1; reader <= readers; reader++)
        waiting += !ask(reader, stride);
    while (waiting > 0) {
        let_disk_work();
        while (store_next_ready(host.store, &waiter))
            waiting -= ask(waiter, stride);
        assert_true(blocks_read() - before < 100 * (uint64_t)readers);
    }
    return blocks_read() - before;
}

static void readers_do_not_take_each_others_blocks_away(void **state) {
    (void)state;
    static const uint64_t CACHES[] = {0, 1000, 16000, 64000};
    static const uint32_t VALUES[] = {20, 400, 3000};
    for (uint32_t i = 0; i < 12; i++) {
        make_store(CACHES[i % 4], VALUES[i / 4]);
        for (uint32_t readers = 10; readers <= READERS_MAX; readers *= 5) {
            uint64_t alone = 0;
            for (uint32_t reader = 1; reader <= readers; reader++)
                alone += read_at_once(ask_get, 1, 11 * reader);
            assert_true(read_at_once(ask_get, readers, 11) <= alone);
        }
        finish();
    }
}

static void scans_do_not_drive_each_other_out(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 4; i++) {
        make_store(i * 5000, 3000);
        uint64_t alone = 0;
        for (uint32_t reader = 1; reader <= SCANNERS; reader++)
            alone += read_at_once(ask_scan, 1, 11 * reader);
        /* What many wait for is read once. */
        assert_true(2 * read_at_once(ask_scan, SCANNERS, 11) <= alone);
        finish();
    }
}

struct walker {
    struct buffer last; /* the key that it has read */
    uint32_t keys;
};

/* On to the end, or to a block that is not there; true at the end. */
static bool walk(struct walker *walker, uint64_t waiter) {
    struct store_entry entry;
    enum store_status status;
    effects_clear(&host.effects);
    while ((status = store_scan(host.store, (struct bytes){0}, buffer_bytes(&walker->last),
                                walker->keys > 0, waiter, &entry, &host.effects)) == STORE_OK) {
        buffer_clear(&walker->last);
        buffer_append(&walker->last, entry.key);
        walker->keys++;
    }
    manual_disk_take(&disk, &host.effects);
    assert_true(status == STORE_ABSENT || status == STORE_NEED_BLOCK);
    return status == STORE_ABSENT;
}

/* They ask the same questions, so the store reads ahead for both at once. */
static void two_that_walk_in_step_both_arrive(void **state) {
    (void)state;
    struct walker walkers[2] = {0};
    make_store(1000, 3000);
    uint32_t walking = !walk(&walkers[0], 1) + !walk(&walkers[1], 2);
    while (walking > 0) {
        uint64_t waiter;
        let_disk_work();
        while (store_next_ready(host.store, &waiter))
            walking -= walk(&walkers[waiter - 1], waiter);
    }
    assert_int_equal(walkers[0].keys, walkers[1].keys);
    assert_true(walkers[0].keys > STORE_HOST_KEYS / 2);
    for (uint32_t i = 0; i < 2; i++)
        buffer_deinit(&walkers[i].last);
    finish();
}

/* True when the reader may ask again. */
static bool wakes(uint64_t reader) {
    uint64_t waiter;
    bool woken = false;
    let_disk_work();
    while (store_next_ready(host.store, &waiter))
        woken = woken || waiter == reader;
    return woken;
}

/* The first entry of all, once `blocks` blocks have come for it at most. */
static enum store_status read_first(uint64_t reader, uint32_t blocks, struct store_entry *entry) {
    for (;;) {
        effects_clear(&host.effects);
        enum store_status status = store_scan(host.store, (struct bytes){0}, (struct bytes){0},
                                              false, reader, entry, &host.effects);
        manual_disk_take(&disk, &host.effects);
        if (status != STORE_NEED_BLOCK || blocks-- == 0)
            return status;
        while (!wakes(reader))
            continue;
    }
}

/* The smallest key of all, when the first reader has passed it. Its entry is removed. */
static bool find_passed(uint64_t reader, uint32_t *passed) {
    struct buffer key = {0}, least = {0};
    *passed = 0;
    for (uint32_t i = 0; i < STORE_HOST_KEYS; i++) {
        store_host_key(i, &key);
        if (least.size == 0 || bytes_compare(buffer_bytes(&key), buffer_bytes(&least)) < 0) {
            buffer_clear(&least);
            buffer_append(&least, buffer_bytes(&key));
            *passed = i;
        }
    }
    bool is_passed =
        bytes_compare(buffer_bytes(&least), store_scan_position(host.store, reader)) < 0;
    buffer_deinit(&key);
    buffer_deinit(&least);
    return is_passed;
}

static void remove_key(uint32_t key) {
    while (store_host_remove(&host, key) == STORE_BUSY)
        (void)store_host_step(&host);
    store_host_pump(&host);
}

static void what_a_waiting_scan_has_passed_is_met_by_the_next_one(void **state) {
    (void)state;
    struct store_entry entry;
    uint32_t rounds = 0, passed;
    make_store(1000, 400);
    for (uint32_t key = 0; key < STORE_HOST_KEYS; key += 3)
        remove_key(key);
    for (uint32_t blocks = 0; read_first(2 * blocks + 1, blocks, &entry) != STORE_OK; blocks++) {
        if (!find_passed(2 * blocks + 1, &passed))
            continue;
        rounds++;
        assert_int_equal(store_host_write(&host, passed, 10), STORE_OK);
        assert_int_equal(read_first(2 * blocks + 2, UINT32_MAX, &entry), STORE_OK);
        struct buffer key = {0};
        store_host_key(passed, &key);
        assert_true(bytes_equal(entry.key, buffer_bytes(&key)));
        buffer_deinit(&key);
        remove_key(passed);
    }
    assert_true(rounds > 0);
    finish();
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(readers_do_not_take_each_others_blocks_away),
        cmocka_unit_test(scans_do_not_drive_each_other_out),
        cmocka_unit_test(two_that_walk_in_step_both_arrive),
        cmocka_unit_test(what_a_waiting_scan_has_passed_is_met_by_the_next_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
