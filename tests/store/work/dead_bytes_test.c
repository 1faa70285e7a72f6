/* Whatever kills entries, the store reports their bytes and comes back within the bound of
 * docs/internals/storage.md, idle or not. A seed draws the sizes, the deaths and the load.
 *
 *     dead_bytes_test [FIRST_SEED [LAST_SEED]]
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/store/store_garbage.h"
#include "tests/store/support/store_host.h"

enum {
    KEYS = STORE_HOST_KEYS,
    LOAD_KEYS = 10,   /* the first ones */
    ENTRY_BYTES = 24, /* of a key in a table, and twice more with a value table */
    INLINE = 1000,
    LIFE_MILLISECONDS = 10000,
    WAIT_SECONDS = 50,
    LOAD_SECONDS = 90,
    FIRST_SEED = 350, /* in 371, a pass meets an unfinished sweep */
    SEEDS = 30,
};

enum death { DEATH_SHRINKS, DEATH_OVERWRITE, DEATH_DELETE, DEATH_EXPIRY, DEATH_MOVE, DEATHS };

struct manual_disk disk;
static struct store_host host;
static struct prng prng;
static bool disk_has_room; /* else the store knows nothing of the disk */
static uint64_t first_seed = FIRST_SEED, last_seed = FIRST_SEED + SEEDS;

static uint32_t draw(uint32_t bound) {
    return prng_below(&prng, bound);
}

static uint32_t no_tally(uint32_t key) {
    (void)key;
    return STORE_HOST_NO_TALLY;
}

static void finish_work(void) {
    if (disk_has_room)
        store_tell_space(host.store, 1 << 30, 1 << 20, &host.effects);
    store_host_pump(&host);
    while (manual_disk_is_busy(&disk) || store_deadline(host.store).nanoseconds == 0)
        assert_true(store_host_step(&host));
}

static void apply(struct store_host_write write) {
    write.is_noise = true;
    assert_int_equal(store_host_apply(&host, write), STORE_OK);
    finish_work();
}

/* An idle store gets a step only when it has asked for one. */
static void pass_seconds(uint32_t seconds, uint32_t load_bytes) {
    for (uint32_t i = 0; i < seconds; i++) {
        struct instant due = store_deadline(host.store);
        host.now = instant_after(host.now, duration_of_seconds(1));
        host.wall += 1000;
        store_set_wall(host.store, (struct wall_time){host.wall});
        if (load_bytes > 0)
            apply((struct store_host_write){.key = draw(LOAD_KEYS), .size = load_bytes});
        else if (instant_reached(host.now, due))
            finish_work();
    }
}

static void open_store(uint64_t memtable_bytes, uint64_t inline_bytes) {
    struct store_config config = store_host_small_config();
    config.memtable_bytes = config.log_segment_bytes = memtable_bytes;
    config.table_bytes = 64 << 10;
    config.sync = STORE_SYNC_NEVER;
    config.cache_bytes = draw(2) == 0 ? 0 : 1 << 20; /* without one, indexes have to be read */
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    host.tally_of = no_tally;
    host.inline_bytes = inline_bytes;
    host.wall = 1;
    assert_true(store_host_start(&host));
}

static void reopen(void) {
    assert_true(store_host_close(&host));
    store_host_crash(&host, CRASH_KEEPS);
    assert_true(store_host_start(&host));
    finish_work();
}

static void close_store(void) {
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static struct store_figures figures(void) {
    struct store_figures all;
    store_figures(host.store, &all);
    return all;
}

static uint64_t content_bytes(void) {
    uint64_t bytes = 0;
    for (uint32_t key = 0; key < KEYS; key++) {
        if (!store_host_is_live(&host, host.held[key], host.wall))
            continue;
        uint32_t size = host.history[host.held[key]].size;
        bytes += size + (size > INLINE ? 3U : 1U) * ENTRY_BYTES;
    }
    return bytes;
}

/* Few large values lie among many small ones, so that no count of entries tells of their bytes. */
static void live_and_die(uint32_t load_bytes) {
    enum death death = (enum death)draw(DEATHS);
    uint32_t large_one_in = 1U << draw(6), dying_percent = 30 + draw(71);
    struct store_host_write ends[KEYS] = {0};
    for (uint32_t key = LOAD_KEYS; key < KEYS; key++) {
        bool is_large = draw(large_one_in) == 0, dies = is_large && draw(100) < dying_percent;
        uint32_t size = draw(is_large ? 4000 * large_one_in : 50);
        uint64_t expires = dies && death == DEATH_EXPIRY ? host.wall + LIFE_MILLISECONDS : 0;
        apply((struct store_host_write){.key = key, .size = size, .expires = expires});
        if (dies && death <= DEATH_DELETE)
            ends[key] = (struct store_host_write){.key = key,
                                                  .size = death == DEATH_OVERWRITE ? size : 0,
                                                  .removed = death == DEATH_DELETE};
    }
    pass_seconds(draw(8), load_bytes);
    for (uint32_t key = LOAD_KEYS; key < KEYS; key++) {
        if (ends[key].key == key)
            apply(ends[key]);
    }
    for (uint32_t i = 0; death == DEATH_MOVE && i < 2; i++)
        apply((struct store_host_write){.key = draw(KEYS), .removed = true, .prefix = 1});
}

static void tables_come_back_within_their_bound(void **state) {
    (void)state;
    for (uint64_t run = 2 * first_seed; run / 2 <= last_seed; run++) {
        uint64_t seed = run / 2;
        disk_has_room = run % 2 == 0;
        prng_init(&prng, seed, 1);
        uint64_t memtable_bytes = (uint64_t)(64 << 10) << draw(3);
        open_store(memtable_bytes, draw(3) == 0 ? 0 : INLINE);
        uint32_t load_bytes = draw(2) == 0 ? 0 : 1U << draw(11);
        for (uint32_t rounds = 1 + draw(2); rounds > 0; rounds--)
            live_and_die(load_bytes);
        if (draw(3) == 0)
            reopen();
        pass_seconds(WAIT_SECONDS, load_bytes);
        uint64_t bound =
            content_bytes() * 13 / 10 + (uint64_t)LOAD_SECONDS * load_bytes + memtable_bytes / 16;
        if (figures().table_bytes > bound)
            fail_msg("seed %llu: the tables have %llu bytes, and may have %llu",
                     (unsigned long long)seed, (unsigned long long)figures().table_bytes,
                     (unsigned long long)bound);
        /* Nor does the work go on for ever. */
        uint64_t written = figures().table_bytes_written;
        pass_seconds(WAIT_SECONDS, load_bytes);
        assert_in_range(figures().table_bytes_written - written, 0, 3 * bound);
        store_host_check(&host);
        close_store();
    }
}

static void a_tenth_that_is_dead_is_reported_and_not_rewritten(void **state) {
    (void)state;
    enum { VALUE = 3000, DEAD = KEYS / 10 * VALUE };
    uint64_t reported = 0;
    for (uint64_t inline_bytes = 0; inline_bytes <= INLINE; inline_bytes += INLINE) {
        open_store(1 << 20, inline_bytes);
        for (uint32_t key = 0; key < KEYS; key++)
            apply((struct store_host_write){.key = key, .size = VALUE});
        reopen();
        pass_seconds(WAIT_SECONDS, 0);
        assert_int_equal(store_garbage_bytes(host.store), 0);
        uint64_t written = figures().table_bytes_written;
        for (uint32_t key = 0; key < KEYS; key += 10)
            apply((struct store_host_write){.key = key, .size = 4});
        pass_seconds(WAIT_SECONDS, 0);
        reported += store_garbage_bytes(host.store);
        assert_int_equal(figures().table_bytes_written, written);
        assert_int_equal(store_deadline(host.store).nanoseconds, UINT64_MAX);
        close_store();
    }
    assert_in_range(reported / 2, DEAD * 3 / 4, DEAD * 5 / 4);
}

/* TIER push */
int main(int count, char **words) {
    if (count > 1) {
        first_seed = strtoull(words[1], NULL, 10);
        last_seed = strtoull(words[count - 1], NULL, 10);
    }
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tables_come_back_within_their_bound),
        cmocka_unit_test(a_tenth_that_is_dead_is_reported_and_not_rewritten),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
