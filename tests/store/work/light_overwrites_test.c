/* Slow overwrites of 1 KB values cost few writes to tables, and keep the bound on space of
 * docs/internals/storage.md. With arguments, it only prints both for that load:
 *
 *     light_overwrites_test [KEYS MEMTABLE_KIB SECONDS_FOR_ALL_KEYS INLINE_BYTES]
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/store/support/store_host.h"

enum { VALUE = 1000, ROUNDS = 3, RESERVE = 256 << 10 };

struct load {
    uint64_t keys, memtable_kib, seconds, inline_bytes;
    uint64_t disk_percent; /* of the data */
};

struct outcome {
    uint64_t written_percent;            /* to tables, of what was overwritten */
    uint64_t mean_percent, peak_percent; /* of the tables' size after the first round */
};

struct manual_disk disk;
static struct store_host host;
static struct prng prng;

static struct store_figures overwrite(const struct load *load, uint64_t key) {
    uint64_t name[3] = {1, key * UINT64_C(0x9e3779b97f4a7c15)}, value[VALUE / 8], sequence;
    for (size_t i = 0; i < VALUE / 8; i++)
        value[i] = prng_u64(&prng);
    struct store_batch batch = {
        .count = 1,
        .entries = {{.key = bytes_of(name, sizeof name), .value = bytes_of(value, VALUE)}}};
    host.now.nanoseconds += load->seconds * 1000000000 / load->keys;
    assert_int_equal(store_write(host.store, &batch, host.now, &sequence), STORE_OK);
    host.last = sequence;
    store_host_pump(&host);
    while (manual_disk_is_busy(&disk) || store_deadline(host.store).nanoseconds == 0)
        assert_true(store_host_step(&host));
    struct store_figures figures;
    store_figures(host.store, &figures);
    uint64_t capacity = load->keys * VALUE * load->disk_percent / 100;
    assert_true(figures.table_bytes < capacity);
    store_tell_space(host.store, capacity - figures.table_bytes, RESERVE, &host.effects);
    return figures;
}

static struct outcome run(struct load load) {
    struct store_config config = store_config_default();
    config.memtable_bytes = config.log_segment_bytes = load.memtable_kib << 10;
    config.table_bytes = config.memtable_bytes;
    config.sync = STORE_SYNC_NEVER;
    config.tally_count = 0;
    manual_disk_init(&disk, 1);
    prng_init(&prng, 1, 1);
    store_host_init(&host, &disk, &config);
    host.inline_bytes = load.inline_bytes;
    assert_true(store_host_start(&host));
    for (uint64_t key = 0; key < load.keys; key++)
        (void)overwrite(&load, key);
    assert_true(store_host_close(&host) && store_host_start(&host));
    struct store_figures first = overwrite(&load, 0), last = first;
    uint64_t sum = 0, peak = 0, count = ROUNDS * load.keys;
    CHECK(count > 0);
    for (uint64_t i = 0; i < count; i++) {
        last = overwrite(&load, prng_below_u64(&prng, load.keys));
        sum += last.table_bytes;
        peak = last.table_bytes > peak ? last.table_bytes : peak;
    }
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return (struct outcome){last.table_bytes_written * 100 / count / VALUE,
                            sum / count * 100 / first.table_bytes, peak * 100 / first.table_bytes};
}

static void a_disk_with_room_is_written_less_and_a_tight_one_filled_less(void **state) {
    (void)state;
    struct load load = {1000, 256, 300, 512, .disk_percent = 1000};
    struct outcome roomy = run(load);
    load.disk_percent = 220;
    struct outcome tight = run(load);
    assert_in_range(roomy.written_percent, 100, 200);
    assert_in_range(roomy.peak_percent, 100, 130 + UINT64_C(100) * 90 / load.seconds);
    assert_true(tight.mean_percent < roomy.mean_percent);
}

/* TIER push */
int main(int count, char **words) {
    if (count == 5) {
        struct outcome outcome =
            run((struct load){strtoull(words[1], NULL, 10), strtoull(words[2], NULL, 10),
                              strtoull(words[3], NULL, 10), strtoull(words[4], NULL, 10), 1000});
        return printf("written %u %%, size %u %%, at most %u %%\n",
                      (unsigned)outcome.written_percent, (unsigned)outcome.mean_percent,
                      (unsigned)outcome.peak_percent) < 0;
    }
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_disk_with_room_is_written_less_and_a_tight_one_filled_less),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
