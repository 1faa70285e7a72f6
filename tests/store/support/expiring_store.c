#include "tests/store/support/expiring_store.h"

#include "engine/base/text.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum { SIZE = 60, STEPS_MAX = 2000000 };

static struct manual_disk disk;
struct store_host expiring;

void expiring_step(void) {
    if (!store_host_step(&expiring))
        store_host_pump(&expiring);
}

void expiring_settle(void) {
    store_host_pump(&expiring);
    store_host_settle(&expiring);
}

void expiring_set_wall(uint64_t wall) {
    store_set_wall(expiring.store, (struct wall_time){wall});
    expiring.wall = wall > expiring.wall ? wall : expiring.wall;
}

void expiring_start(uint64_t wall) {
    store_host_crash(&expiring, CRASH_KILLS);
    expiring.wall = wall;
    assert_true(store_host_start(&expiring));
}

/* In the order of their numbers. */
static void name_of(uint32_t key, struct buffer *to) {
    buffer_clear(to);
    text_append(to, "key");
    text_append_u64(to, 100000 + key);
}

static uint32_t no_tally(uint32_t key) {
    (void)key;
    return STORE_HOST_NO_TALLY;
}

int expiring_set_up(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    manual_disk_init(&disk, 1);
    store_host_init(&expiring, &disk, &config);
    expiring.keys = EXPIRING_KEYS;
    expiring.name_of = name_of;
    expiring.tally_of = no_tally;
    expiring_start(EXPIRING_NOON);
    return 0;
}

int expiring_tear_down(void **state) {
    (void)state;
    store_host_deinit(&expiring);
    manual_disk_deinit(&disk);
    return 0;
}

static void apply(struct store_host_write write) {
    enum store_status status;
    while ((status = store_host_apply(&expiring, write)) == STORE_BUSY)
        assert_true(store_host_step(&expiring));
    assert_int_equal(status, STORE_OK);
    store_host_pump(&expiring);
}

void expiring_remove(uint32_t key) {
    apply((struct store_host_write){.key = key, .removed = true});
}

void expiring_put(uint32_t key, uint64_t expires) {
    apply(
        (struct store_host_write){.key = key, .size = SIZE, .is_noise = true, .expires = expires});
}

void expiring_put_all(uint64_t expires) {
    for (uint32_t key = 0; key < EXPIRING_KEYS; key++)
        expiring_put(key, expires);
}

/* Everything lies in tables, and levels are as they are at rest. */
void expiring_flush(void) {
    struct store_snapshot *snapshot;
    expiring_settle();
    assert_int_equal(store_snapshot_acquire(expiring.store, &snapshot), STORE_OK);
    store_snapshot_release(snapshot);
    expiring_settle();
}

/* What is in memory lies in a run of its own at level 0 then, and nothing has been compacted. */
void expiring_flush_alone(void) {
    struct store_snapshot *snapshot;
    struct store_figures figures;
    assert_int_equal(store_snapshot_acquire(expiring.store, &snapshot), STORE_OK);
    store_snapshot_release(snapshot);
    for (uint32_t steps = 0; steps < STEPS_MAX; steps++) {
        store_host_pump(&expiring);
        store_figures(expiring.store, &figures);
        if (figures.frozen_count == 0)
            return;
        if (manual_disk_is_busy(&disk))
            store_host_step(&expiring);
    }
    fail_msg("what is frozen is never flushed");
}

void expiring_check_entry(const struct store_entry *entry, uint32_t key, uint32_t sequence) {
    struct buffer name = {0};
    name_of(key, &name);
    assert_true(bytes_equal(entry->key, buffer_bytes(&name)));
    assert_true(store_host_is_value(&expiring, sequence, entry->value));
    assert_int_equal(entry->expires.milliseconds, expiring.history[sequence].expires);
    buffer_deinit(&name);
}

static void check_walk(struct store_snapshot *snapshot, const uint32_t *held, uint64_t wall,
                       bool reverse) {
    struct store_range range = {.reverse = reverse};
    struct store_cursor *cursor = store_cursor_open(expiring.store, &range, snapshot);
    struct store_entry entry;
    for (uint32_t i = 0; i < EXPIRING_KEYS; i++) {
        uint32_t key = reverse ? EXPIRING_KEYS - 1 - i : i;
        if (!store_host_is_live(&expiring, held[key], wall))
            continue;
        assert_int_equal(store_host_next(&expiring, cursor, &entry), STORE_OK);
        expiring_check_entry(&entry, key, held[key]);
    }
    assert_int_equal(store_host_next(&expiring, cursor, &entry), STORE_ABSENT);
    store_cursor_close(cursor);
}

void expiring_check_all(struct store_snapshot *snapshot, const uint32_t *held, uint64_t wall) {
    store_host_check_gets(&expiring, snapshot, held, wall);
    check_walk(snapshot, held, wall, false);
    check_walk(snapshot, held, wall, true);
}

/* While the store says that nothing expires, a host need not tell it the time. */
static void check_wants_time(void) {
    bool wants = false;
    for (uint32_t key = 0; key < EXPIRING_KEYS; key++)
        wants |= store_host_is_live(&expiring, expiring.held[key], expiring.wall) &&
                 expiring.history[expiring.held[key]].expires != 0;
    assert_true(!wants || store_has_expiring(expiring.store));
}

void expiring_check(void) {
    check_wants_time();
    expiring_check_all(NULL, expiring.held, expiring.wall);
}

uint64_t expiring_table_bytes(void) {
    struct store_figures figures;
    store_figures(expiring.store, &figures);
    return figures.table_bytes;
}

uint64_t expiring_written_bytes(void) {
    struct store_figures figures;
    store_figures(expiring.store, &figures);
    return figures.table_bytes_written;
}

/* The two clocks go on together, as they do for an idle host, which sleeps until the deadline. */
void expiring_idle_until(uint64_t wall) {
    for (uint32_t steps = 0; steps < STEPS_MAX; steps++) {
        store_host_pump(&expiring);
        if (manual_disk_is_busy(&disk)) {
            store_host_step(&expiring);
            continue;
        }
        struct instant deadline = store_deadline(expiring.store);
        uint64_t left = duration_between(expiring.now, deadline).nanoseconds;
        if (left / 1000000 > wall - expiring.wall)
            return;
        expiring.now = instant_after(expiring.now, (struct duration){left});
        expiring_set_wall(expiring.wall + (left + 999999) / 1000000);
    }
    fail_msg("an idle store never sleeps until its deadline");
}
