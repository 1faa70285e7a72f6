/* More keys are written anew in the range of one damage than the store remembers. The surplus keys
 * may answer STORE_CORRUPT, with the value that was written last. No key answers anything else.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/store/live/damage.h"
#include "tests/store/support/store_host.h"

enum { KEYS = DAMAGE_ANSWERED_MAX + 900, ROUNDS = 20 };

struct manual_disk disk;
static struct store_host host;

static void put(uint32_t key, uint32_t round) {
    char name[16], value[40];
    (void)snprintf(name, sizeof name, "k%05u", key);
    (void)snprintf(value, sizeof value, "of round %u", round);
    struct store_batch batch = {
        .count = 1, .entries = {{.key = bytes_of_text(name), .value = bytes_of_text(value)}}};
    uint64_t sequence;
    enum store_status status;
    while ((status = store_write(host.store, &batch, host.now, &sequence)) == STORE_BUSY)
        assert_true(store_host_step(&host));
    assert_int_equal(status, STORE_OK);
    store_host_pump(&host);
}

static enum store_status get(uint32_t key, struct bytes *value) {
    char name[16];
    (void)snprintf(name, sizeof name, "k%05u", key);
    uint64_t waiter = host.next_waiter++, ready;
    enum store_status status;
    while ((status = store_get(host.store, bytes_of_text(name), waiter, value, &host.effects)) ==
           STORE_NEED_BLOCK) {
        manual_disk_take(&disk, &host.effects);
        effects_clear(&host.effects);
        while (!store_next_ready(host.store, &ready))
            assert_true(store_host_step(&host));
    }
    return status;
}

/* How many keys are not trusted; of all, the value is the one of the round. */
static uint32_t count_corrupt(uint32_t round) {
    uint32_t corrupt = 0;
    char expected[40];
    (void)snprintf(expected, sizeof expected, "of round %u", round);
    for (uint32_t key = 0; key < KEYS; key++) {
        struct bytes value;
        enum store_status status = get(key, &value);
        corrupt += status == STORE_CORRUPT;
        assert_true(status == STORE_OK || status == STORE_CORRUPT);
        assert_true(bytes_equal(value, bytes_of_text(expected)));
    }
    return corrupt;
}

static void reopen(void) {
    assert_true(store_host_close(&host));
    store_host_crash(&host, CRASH_KILLS);
    assert_true(store_host_start(&host));
}

/* The store has one. Its end is damaged while the store is closed. */
static void lose_the_table(void) {
    assert_true(store_host_close(&host));
    store_host_crash(&host, CRASH_KILLS);
    assert_int_equal(manual_disk_count(&disk, FILE_TABLE), 1);
    struct file_id table = manual_disk_last(&disk, FILE_TABLE);
    manual_disk_flip(&disk, table, manual_disk_size(&disk, table) - 20, 1);
    assert_true(store_host_start(&host));
}

static void keys_beyond_what_a_damage_remembers_are_not_trusted_and_never_wrong(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    config.memtable_bytes = config.table_bytes = 4 << 20;
    config.log_segment_bytes = 1 << 20;
    config.sync = STORE_SYNC_NEVER;
    config.salvages = true;
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (uint32_t key = 0; key < KEYS; key++)
        put(key, 0);
    lose_the_table();
    uint32_t corrupt = 0;
    for (uint32_t round = 1; round <= ROUNDS; round++) {
        for (uint32_t key = 0; key < KEYS; key++)
            put(key, round);
        assert_int_equal(count_corrupt(round), 0);
        reopen();
        store_host_settle(&host);
        corrupt = count_corrupt(round);
        assert_true(corrupt <= KEYS - DAMAGE_ANSWERED_MAX);
    }
    /* The damage has met its bound. */
    assert_int_equal(corrupt, KEYS - DAMAGE_ANSWERED_MAX);
    /* Given up or healed, all are. */
    struct store_damage damage;
    assert_true(store_next_damage(host.store, 0, &damage));
    store_heal(host.store, damage.id);
    store_host_pump(&host);
    store_host_settle(&host);
    assert_int_equal(count_corrupt(ROUNDS), 0);
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

/* --- each way to answer ----------------------------------------------------------------------- */

enum { WAYS = 3, ASKED = 10 * WAYS };

static const enum store_status ANSWERS[WAYS] = {STORE_CORRUPT, STORE_OK, STORE_ABSENT};

/* Keys that end in 0 are left alone, and those that end in 1 and 2 are written and removed. */
static void answer_each_way(void) {
    for (uint32_t key = 0; key < ASKED; key++) {
        char name[16];
        (void)snprintf(name, sizeof name, "k%04u%u", key / WAYS, key % WAYS);
        bool removed = key % WAYS == 2;
        struct store_batch batch = {.count = 1,
                                    .entries = {{.key = bytes_of_text(name),
                                                 .value = bytes_of_text(removed ? "" : name),
                                                 .removed = removed}}};
        uint64_t sequence;
        if (key % WAYS != 0)
            assert_int_equal(store_write(host.store, &batch, host.now, &sequence), STORE_OK);
        store_host_pump(&host);
    }
}

static void expect_answers(void) {
    for (uint32_t key = 0; key < ASKED; key++) {
        struct bytes value;
        assert_int_equal(get(key / WAYS * 10 + key % WAYS, &value), ANSWERS[key % WAYS]);
    }
}

/* The only table is lost. What is known of its keys since outlives a flush and several lives. */
static void each_way_to_answer_a_lost_key_counts_for_good(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    config.memtable_bytes = config.table_bytes = 1 << 20;
    config.salvages = true;
    manual_disk_init(&disk, 2);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (uint32_t key = 0; key < 10 * ASKED / WAYS; key++)
        put(key, 0);
    lose_the_table();
    answer_each_way();
    expect_answers();
    for (uint32_t life = 0; life < 3; life++) {
        reopen();
        store_host_settle(&host);
        expect_answers();
    }
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_beyond_what_a_damage_remembers_are_not_trusted_and_never_wrong),
        cmocka_unit_test(each_way_to_answer_a_lost_key_counts_for_good),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
