#include "engine/base/prng.h"
#include "engine/data/object/causal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { ACTORS = 12, ROUNDS = 3000 };

/* A random vector over a few actors, and the same as a plain table. */
static void draw(struct prng *prng, struct version_vector *vector, uint64_t table[ACTORS]) {
    vector_clear(vector);
    for (uint64_t actor = 0; actor < ACTORS; actor++)
        table[actor] = 0;
    uint32_t raises = prng_below(prng, 2 * ACTORS);
    for (uint32_t i = 0; i < raises; i++) {
        struct dot dot = {.actor = prng_below(prng, ACTORS), .counter = 1 + prng_below(prng, 5)};
        assert_true(vector_raise(vector, dot));
        if (table[dot.actor] < dot.counter)
            table[dot.actor] = dot.counter;
    }
}

static void check_equals_table(const struct version_vector *vector, const uint64_t table[ACTORS]) {
    uint32_t known = 0;
    for (uint64_t actor = 0; actor < ACTORS; actor++) {
        assert_int_equal(vector_counter(vector, actor), table[actor]);
        known += table[actor] != 0;
    }
    assert_int_equal(vector->count, known);
    for (uint32_t i = 1; i < vector->count; i++)
        assert_true(vector->dots[i - 1].actor < vector->dots[i].actor);
}

static void vectors_do_what_tables_do(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct version_vector left;
        struct version_vector right;
        uint64_t left_table[ACTORS];
        uint64_t right_table[ACTORS];
        draw(&prng, &left, left_table);
        draw(&prng, &right, right_table);
        check_equals_table(&left, left_table);
        bool descends = true;
        for (uint64_t actor = 0; actor < ACTORS; actor++)
            descends = descends && left_table[actor] >= right_table[actor];
        assert_int_equal(vector_descends(&left, &right), descends);
        assert_true(vector_join(&left, &right));
        for (uint64_t actor = 0; actor < ACTORS; actor++) {
            if (left_table[actor] < right_table[actor])
                left_table[actor] = right_table[actor];
        }
        check_equals_table(&left, left_table);
        assert_true(vector_descends(&left, &right));
    }
}

/* Random sets of dots with gaps, against plain tables of what is covered. */
enum { COUNTERS = 12 };

static void draw_with_gaps(struct prng *prng, struct version_vector *vector,
                           bool table[ACTORS][COUNTERS + 1]) {
    vector_clear(vector);
    memset(table, 0, sizeof(bool[ACTORS][COUNTERS + 1]));
    for (uint32_t i = prng_below(prng, 30); i > 0; i--) {
        struct dot dot = {.actor = prng_below(prng, ACTORS),
                          .counter = 1 + prng_below(prng, COUNTERS)};
        if (vector_covers(vector, dot) && prng_chance(prng, 2, 3)) {
            assert_true(vector_remove(vector, dot));
            table[dot.actor][dot.counter] = false;
            continue;
        }
        if (prng_chance(prng, 1, 2)) {
            struct dots added = {dot.actor, dot.counter, prng_between(prng, dot.counter, COUNTERS)};
            assert_true(vector_add(vector, added));
            for (uint64_t counter = added.first; counter <= added.last; counter++)
                table[dot.actor][counter] = true;
            continue;
        }
        uint64_t known = vector_counter(vector, dot.actor);
        assert_true(vector_raise(vector, dot));
        table[dot.actor][dot.counter] = true;
        for (uint64_t counter = known + 1; counter < dot.counter; counter++)
            table[dot.actor][counter] = true;
    }
}

static void check_covers(const struct version_vector *vector, bool table[ACTORS][COUNTERS + 1]) {
    for (uint64_t actor = 0; actor < ACTORS; actor++) {
        for (uint64_t counter = 1; counter <= COUNTERS; counter++) {
            struct dot dot = {.actor = actor, .counter = counter};
            assert_int_equal(vector_covers(vector, dot), table[actor][counter]);
        }
    }
    /* One set has one form, and that reads back. */
    struct buffer bytes = {0};
    struct version_vector decoded;
    vector_encode(vector, &bytes);
    assert_int_equal(bytes.size, vector_size(vector));
    struct reader reader = reader_of(buffer_bytes(&bytes));
    assert_true(vector_decode(&reader, &decoded) && reader_finished(&reader));
    assert_int_equal(decoded.gap_count, vector->gap_count);
    assert_memory_equal(decoded.gaps, vector->gaps, vector->gap_count * sizeof vector->gaps[0]);
    assert_true(vector_descends(&decoded, vector) && vector_descends(vector, &decoded));
    buffer_deinit(&bytes);
}

static void vectors_with_gaps_are_sets_of_dots(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 3, 1);
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct version_vector left;
        struct version_vector right;
        bool ours[ACTORS][COUNTERS + 1];
        bool theirs[ACTORS][COUNTERS + 1];
        draw_with_gaps(&prng, &left, ours);
        draw_with_gaps(&prng, &right, theirs);
        check_covers(&left, ours);
        bool descends = true;
        for (uint32_t i = 0; i < ACTORS * (COUNTERS + 1); i++) {
            bool *mine = &ours[i / (COUNTERS + 1)][i % (COUNTERS + 1)];
            bool other = theirs[i / (COUNTERS + 1)][i % (COUNTERS + 1)];
            descends = descends && (*mine || !other);
            *mine = *mine || other;
        }
        assert_int_equal(vector_descends(&left, &right), descends);
        assert_true(vector_join(&left, &right));
        check_covers(&left, ours);
    }
}

/* A vector with a damaged bit is refused, or is another vector in its one form. */
static void damaged_gaps_are_refused_or_have_one_form(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 4, 1);
    struct version_vector vector, decoded;
    bool table[ACTORS][COUNTERS + 1];
    struct buffer bytes = {0}, again = {0};
    for (unsigned round = 0; round < ROUNDS / 10; round++) {
        draw_with_gaps(&prng, &vector, table);
        buffer_clear(&bytes);
        vector_encode(&vector, &bytes);
        for (size_t bit = 0; bit < 8 * bytes.size; bit++) {
            bytes.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
            struct reader reader = reader_of(buffer_bytes(&bytes));
            if (vector_decode(&reader, &decoded) && reader_finished(&reader)) {
                buffer_clear(&again);
                vector_encode(&decoded, &again);
                assert_int_equal(again.size, bytes.size);
                assert_memory_equal(again.data, bytes.data, bytes.size);
            }
            bytes.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
    }
    buffer_deinit(&bytes);
    buffer_deinit(&again);
}

static void a_shortened_vector_covers_less_and_keeps_what_is_newest(void **state) {
    (void)state;
    struct version_vector vector = {0};
    for (uint64_t counter = 10; counter <= 400; counter += 10)
        assert_true(vector_add(&vector, (struct dots){7, counter, counter}));
    assert_true(vector_add(&vector, (struct dots){3, 5, 6}));
    assert_int_equal(vector.gap_count, 41);
    struct version_vector whole = vector;
    vector_shorten(&vector, 9);
    assert_int_equal(vector.gap_count, 9);
    assert_true(vector_descends(&whole, &vector));
    for (uint64_t counter = 10; counter <= 400; counter += 10)
        assert_int_equal(vector_covers(&vector, (struct dot){7, counter}), counter > 320);
    assert_true(vector_covers(&vector, (struct dot){3, 5}));
    vector_shorten(&vector, 0);
    assert_int_equal(vector.gap_count, 2);
}

static void a_full_vector_refuses_and_stays_as_it_was(void **state) {
    (void)state;
    struct version_vector full = {0};
    for (uint64_t actor = 0; actor < VECTOR_ENTRIES_MAX; actor++)
        assert_true(vector_raise(&full, (struct dot){.actor = 2 * actor, .counter = 1}));
    assert_false(vector_raise(&full, (struct dot){.actor = 7, .counter = 1}));
    assert_true(vector_raise(&full, (struct dot){.actor = 8, .counter = 3}));
    struct version_vector before = full;
    struct version_vector other = {0};
    assert_true(vector_raise(&other, (struct dot){.actor = 4, .counter = 9}));
    assert_true(vector_raise(&other, (struct dot){.actor = 5, .counter = 9}));
    assert_false(vector_join(&full, &other));
    assert_memory_equal(&full, &before, sizeof full);
    assert_true(vector_join(&full, &before));
    assert_memory_equal(&full, &before, sizeof full);
}

static void only_canonical_bytes_are_a_vector(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct version_vector vector = {0};
    struct version_vector decoded;
    assert_true(vector_raise(&vector, (struct dot){.actor = 3, .counter = 200}));
    assert_true(vector_raise(&vector, (struct dot){.actor = UINT64_MAX, .counter = UINT64_MAX}));
    vector.reach.value = 77;
    vector_encode(&vector, &bytes);
    assert_int_equal(bytes.size, vector_size(&vector));
    struct reader reader = reader_of(buffer_bytes(&bytes));
    assert_true(vector_decode(&reader, &decoded));
    assert_true(reader_finished(&reader));
    assert_true(vector_descends(&decoded, &vector) && vector_descends(&vector, &decoded));
    assert_int_equal(decoded.reach.value, 77);
    for (size_t size = 0; size < bytes.size; size++) {
        reader = reader_of(bytes_of(bytes.data, size));
        assert_false(vector_decode(&reader, &decoded));
    }
    /* Zero counters, actors that do not ascend, too many entries, and a reach that is none. */
    static const uint8_t zero[] = {4, 1, 0, 0, 0, 0, 0, 0, 0, 0};
    static const uint8_t twice[] = {8, 1, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0, 0, 1};
    static const uint8_t many[] = {0x84, 0x08};
    static const uint8_t near[] = {2, 0, 0, 0, 0, 0, 0, 0, 0};
    reader = reader_of(bytes_of(zero, sizeof zero));
    assert_false(vector_decode(&reader, &decoded));
    reader = reader_of(bytes_of(twice, sizeof twice));
    assert_false(vector_decode(&reader, &decoded));
    reader = reader_of(bytes_of(many, sizeof many));
    assert_false(vector_decode(&reader, &decoded));
    reader = reader_of(bytes_of(near, sizeof near));
    assert_false(vector_decode(&reader, &decoded));
    buffer_deinit(&bytes);
}

static void timestamps_grow_whatever_the_wall_clock_does(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 5, 5);
    struct logical_clock clock = {0};
    struct timestamp last = {0};
    for (unsigned step = 0; step < ROUNDS; step++) {
        struct wall_time wall = {prng_below_u64(&prng, UINT64_MAX) >> prng_below(&prng, 64)};
        if (prng_chance(&prng, 1, 3)) {
            struct timestamp seen = {prng_u64(&prng) >> prng_below(&prng, 64)};
            logical_clock_observe(&clock, seen, wall);
        }
        struct timestamp next = logical_clock_tick(&clock, wall);
        assert_true(next.value > last.value);
        last = next;
    }
}

/* Also behind a timestamp that is too far ahead to be followed: otherwise a write would hide behind
 * what it came after. */
static void what_comes_after_a_timestamp_is_greater(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 6, 0);
    struct logical_clock clock = {0};
    for (unsigned step = 0; step < ROUNDS; step++) {
        struct wall_time wall = {prng_below_u64(&prng, UINT64_MAX) >> prng_below(&prng, 64)};
        struct timestamp seen = {prng_u64(&prng) >> (1 + prng_below(&prng, 63))};
        struct timestamp before = clock.last;
        struct timestamp behind = logical_clock_tick_behind(&clock, seen, wall);
        assert_true(behind.value > seen.value && behind.value > before.value);
        assert_int_equal(logical_clock_follow(&clock, seen, wall).value, seen.value + 1);
        assert_true(clock.last.value > before.value);
    }
}

static void a_clock_follows_others_but_not_a_broken_one(void **state) {
    (void)state;
    struct logical_clock clock = {0};
    struct wall_time wall = {1000000};
    uint64_t day = 24 * 60 * 60 * 1000;
    assert_int_equal(logical_clock_tick(&clock, wall).value, wall.milliseconds << 16);
    assert_int_equal(logical_clock_tick(&clock, wall).value, (wall.milliseconds << 16) + 1);
    logical_clock_observe(&clock, (struct timestamp){(wall.milliseconds + day) << 16}, wall);
    assert_int_equal(logical_clock_tick(&clock, wall).value, ((wall.milliseconds + day) << 16) + 1);
    struct timestamp before = clock.last;
    logical_clock_observe(&clock, (struct timestamp){((wall.milliseconds + day) << 16) + 9}, wall);
    assert_int_equal(clock.last.value, before.value);
    logical_clock_observe(&clock, (struct timestamp){UINT64_MAX}, wall);
    assert_int_equal(clock.last.value, before.value);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(vectors_do_what_tables_do),
        cmocka_unit_test(vectors_with_gaps_are_sets_of_dots),
        cmocka_unit_test(damaged_gaps_are_refused_or_have_one_form),
        cmocka_unit_test(a_shortened_vector_covers_less_and_keeps_what_is_newest),
        cmocka_unit_test(a_full_vector_refuses_and_stays_as_it_was),
        cmocka_unit_test(only_canonical_bytes_are_a_vector),
        cmocka_unit_test(timestamps_grow_whatever_the_wall_clock_does),
        cmocka_unit_test(what_comes_after_a_timestamp_is_greater),
        cmocka_unit_test(a_clock_follows_others_but_not_a_broken_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
