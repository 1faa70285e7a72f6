/* The short paths for plain objects agree with the general ones, on objects of random histories. */
#include "engine/base/prng.h"
#include "engine/data/object/object.h"
#include "tests/data/support/objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { REPLICAS = 3, STEPS = 30, SEEDS = 1000, DAMAGES = 8 };

struct history {
    struct object replicas[REPLICAS];
    uint64_t now;
    struct prng prng;
    uint32_t short_paths; /* how often the one under test was taken */
};

static struct object *any_replica(struct history *history) {
    return &history->replicas[prng_below(&history->prng, REPLICAS)];
}

/* Clocks disagree a little, so a write may be older than what it meets, or as old. */
static struct object_write any_write(struct history *history) {
    struct prng *prng = &history->prng;
    bool deletes = prng_chance(prng, 1, 8);
    history->now += 2;
    return (struct object_write){
        .counter = prng_chance(prng, 1, 2) ? history->now << prng_below(prng, 50) : 0,
        .value = bytes_of("value", deletes ? 0 : prng_below(prng, 6)),
        .at = {history->now - prng_below(prng, 4)},
        .deadline = !deletes && prng_chance(prng, 1, 3) ? history->now << prng_below(prng, 50) : 0,
        .tombstone = deletes,
        .blind = prng_chance(prng, 7, 8)};
}

static void step(struct history *history) {
    struct object *object = any_replica(history), *other = any_replica(history);
    if (object != other && prng_chance(&history->prng, 2, 3)) {
        objects_merge(object, other);
    } else {
        struct object_write write = any_write(history);
        struct version_vector seen = other->vector;
        struct dot dot;
        uint64_t actor = (uint64_t)(object - history->replicas) + 1;
        assert_int_equal(object_write(object, actor, write.blind ? NULL : &seen, &write, &dot),
                         OBJECT_OK);
    }
    object_settle(object);
}

static void check_histories(void (*check)(struct history *history)) {
    static struct history history;
    history.short_paths = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        for (uint32_t i = 0; i < REPLICAS; i++)
            object_clear(&history.replicas[i]);
        history.now = 100;
        prng_init(&history.prng, seed, 1);
        for (uint32_t i = 0; i < STEPS; i++) {
            step(&history);
            check(&history);
        }
    }
    assert_true(history.short_paths > SEEDS);
}

static void assert_encoded_alike(const struct object *left, const struct object *right) {
    struct buffer one = {0}, other = {0};
    object_encode(left, &one);
    object_encode(right, &other);
    assert_true(bytes_equal(buffer_bytes(&one), buffer_bytes(&other)));
    buffer_deinit(&one);
    buffer_deinit(&other);
}

static void check_bytes(struct history *history, struct bytes bytes) {
    struct object plain, general;
    if (!object_decode_plain(bytes, &plain))
        return;
    history->short_paths++;
    assert_true(object_decode_any(bytes, &general));
    assert_encoded_alike(&plain, &general);
    assert_int_equal(object_digest(&plain, bytes), object_digest(&general, bytes));
}

static void check_decoding(struct history *history) {
    struct prng *prng = &history->prng;
    struct buffer stored = {0};
    object_encode(any_replica(history), &stored);
    uint32_t size = (uint32_t)stored.size;
    check_bytes(history, buffer_bytes(&stored));
    check_bytes(history, bytes_of(stored.data, prng_below(prng, size)));
    for (uint32_t i = 0; i < DAMAGES; i++) {
        uint8_t *byte = &stored.data[prng_below(prng, size)], was = *byte;
        *byte = prng_chance(prng, 1, 4) ? 0 : (uint8_t)(was ^ (1U << prng_below(prng, 8)));
        check_bytes(history, buffer_bytes(&stored));
        *byte = was;
    }
    buffer_deinit(&stored);
}

static void what_decodes_as_plain_decodes_alike_in_general(void **state) {
    (void)state;
    check_histories(check_decoding);
}

static void check_replacing(struct history *history) {
    const struct object *object = any_replica(history), *other = any_replica(history);
    if (!object_replaces(object, other))
        return;
    history->short_paths++;
    struct object merged = *object;
    objects_merge(&merged, other);
    object_settle(&merged);
    assert_encoded_alike(&merged, object);
}

static void an_object_that_replaces_another_is_their_merge(void **state) {
    (void)state;
    check_histories(check_replacing);
}

/* An empty context means the same as none, and takes the general path. */
static void check_writing(struct history *history) {
    struct object plain = *any_replica(history), general = plain;
    struct object_write write = any_write(history);
    struct dot one, other;
    write.blind = true;
    history->short_paths += object_is_older_than(&plain, write.at);
    uint64_t actor = prng_below(&history->prng, REPLICAS + 1) + 1;
    assert_int_equal(object_write(&plain, actor, NULL, &write, &one), OBJECT_OK);
    assert_int_equal(object_write(&general, actor, &NOTHING, &write, &other), OBJECT_OK);
    assert_memory_equal(&one, &other, sizeof one);
    assert_encoded_alike(&plain, &general);
}

static void a_blind_write_over_an_older_value_is_the_general_write(void **state) {
    (void)state;
    check_histories(check_writing);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_decodes_as_plain_decodes_alike_in_general),
        cmocka_unit_test(an_object_that_replaces_another_is_their_merge),
        cmocka_unit_test(a_blind_write_over_an_older_value_is_the_general_write),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
