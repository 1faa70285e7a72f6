/* What objects show and what updates do: single cases first, then random histories. */
#include "engine/data/object/generation.h"

#include "engine/base/prng.h"
#include "engine/data/object/body.h"
#include "engine/data/stored_formats.h"
#include "tests/data/support/objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { A = 1, B = 2, C = 3 };

static struct object left, right;

static int begin(void **state) {
    (void)state;
    object_clear(&left);
    object_clear(&right);
    arena_clear(&objects_arena);
    return 0;
}

/* A null value deletes. */
static void set(struct object *object, uint64_t actor, const char *value, uint64_t at,
                uint64_t deadline) {
    struct object_write write = {.value = bytes_of_text(value ? value : ""),
                                 .at = {at},
                                 .deadline = deadline,
                                 .tombstone = value == NULL,
                                 .blind = true};
    struct dot dot;
    assert_int_equal(object_write(object, actor, NULL, &write, &dot), OBJECT_OK);
    object_settle(object);
}

/* In these tests a timestamp is also the time of day. */
static struct updater updater_of(struct object *object, uint64_t actor, uint64_t at) {
    return (struct updater){
        .object = object, .arena = &objects_arena, .actor = actor, .at = {at}, .now = {at}};
}

static enum update_status try_increment(struct object *object, uint64_t actor, int64_t delta,
                                        uint64_t at) {
    struct updater updater = updater_of(object, actor, at);
    int64_t sum;
    return updater_increment(&updater, delta, &sum);
}

static void increment(struct object *object, uint64_t actor, int64_t delta, uint64_t at) {
    assert_int_equal(try_increment(object, actor, delta, at), UPDATE_DONE);
}

static enum update_status expire(struct object *object, uint64_t actor, uint64_t deadline,
                                 uint64_t at) {
    struct updater updater = updater_of(object, actor, at);
    return updater_set_deadline(&updater, deadline);
}

/* Through its bytes, as between replicas. */
static void merge(struct object *object, const struct object *other) {
    static struct object received;
    struct buffer bytes = {0};
    object_encode(other, &bytes);
    assert_true(object_decode(arena_copy(&objects_arena, buffer_bytes(&bytes)), &received));
    buffer_deinit(&bytes);
    objects_merge(object, &received);
    object_settle(object);
}

/* Null: absent. The view and the presented object must agree. */
static void assert_shows(const struct object *object, uint64_t now, const char *value,
                         uint64_t deadline) {
    static struct object presented;
    presented = *object;
    object_leave_out_overtaken(&presented);
    object_present(&presented, (struct wall_time){now}, &objects_arena);
    struct key_view view;
    object_view(object, (struct wall_time){now}, &view);
    assert_int_equal(view.value_count > 0, value != NULL);
    assert_int_equal(object_exists(object, (struct wall_time){now}), value != NULL);
    assert_int_equal(object_live_count(&presented), view.value_count);
    assert_int_equal(view.deadline, deadline);
    if (value == NULL)
        return;
    assert_true(bytes_equal(view.value, bytes_of_text(value)));
    assert_true(bytes_equal(object_winner(&presented)->value, view.value));
    object_view(&presented, (struct wall_time){now}, &view);
    assert_int_equal(view.deadline, deadline);
}

static void integers_are_read_as_redis_reads_them(void **state) {
    (void)state;
    static const char *const BAD[] = {"",
                                      "-",
                                      "+1",
                                      "01",
                                      "-0",
                                      " 1",
                                      "1 ",
                                      "1.0",
                                      "1e3",
                                      "9223372036854775808",
                                      "-9223372036854775809",
                                      "18446744073709551617"};
    int64_t number;
    for (size_t i = 0; i < sizeof BAD / sizeof BAD[0]; i++)
        assert_false(counter_parse(bytes_of_text(BAD[i]), &number));
    assert_true(counter_parse(bytes_of_text("0"), &number) && number == 0);
    assert_true(counter_parse(bytes_of_text("9223372036854775807"), &number) &&
                number == INT64_MAX);
    assert_true(counter_parse(bytes_of_text("-9223372036854775808"), &number) &&
                number == INT64_MIN);
}

static void an_expired_value_does_not_uncover_an_older_one(void **state) {
    (void)state;
    set(&left, A, "old", 1, DEADLINE_NONE);
    set(&right, B, "new", 2, 10);
    merge(&left, &right);
    assert_shows(&left, 10, "new", 10);
    assert_shows(&left, 11, NULL, DEADLINE_NONE);
}

static void nor_does_a_counter_that_was_founded_after_it(void **state) {
    (void)state;
    set(&left, A, "100", 1, DEADLINE_NONE);
    set(&right, B, "200", 2, 10);
    increment(&right, B, 1, 11);
    merge(&left, &right);
    assert_shows(&left, 12, "1", DEADLINE_NONE);
}

static void an_increment_keeps_the_deadline_also_after_2038(void **state) {
    (void)state;
    const uint64_t year_3000 = 32503680000000;
    set(&left, A, "10", 1, year_3000);
    increment(&left, B, -11, 2);
    merge(&right, &left);
    assert_shows(&right, year_3000, "-1", year_3000);
    assert_shows(&right, year_3000 + 1, NULL, DEADLINE_NONE);
}

static void a_new_deadline_does_not_revive_a_deleted_key(void **state) {
    (void)state;
    set(&left, A, "session", 1, 10);
    merge(&right, &left);
    set(&left, A, NULL, 2, DEADLINE_NONE);
    assert_int_equal(expire(&left, A, 99, 3), UPDATE_ABSENT);
    assert_int_equal(expire(&right, B, 99, 3), UPDATE_DONE);
    merge(&right, &left);
    assert_shows(&right, 4, NULL, DEADLINE_NONE);
}

static void the_deadline_that_was_set_last_counts(void **state) {
    (void)state;
    set(&left, A, "v", 1, 10);
    merge(&right, &left);
    assert_int_equal(expire(&left, A, DEADLINE_NONE, 2), UPDATE_DONE);
    assert_shows(&left, 1000, "v", DEADLINE_NONE);
    assert_int_equal(expire(&right, B, 20, 3), UPDATE_DONE);
    merge(&left, &right);
    assert_shows(&left, 15, "v", 20);
    assert_int_equal(expire(&left, A, 99, 21), UPDATE_ABSENT);
}

static void counters_founded_apart_are_added_and_expire_apart(void **state) {
    (void)state;
    increment(&left, A, 5, 1);
    assert_int_equal(expire(&left, A, 10, 2), UPDATE_DONE);
    increment(&right, B, 7, 1);
    assert_int_equal(expire(&right, B, 20, 2), UPDATE_DONE);
    merge(&left, &right);
    assert_shows(&left, 3, "12", 20);
    assert_shows(&left, 11, "7", 20);
    set(&right, C, "text", 0, DEADLINE_NONE);
    assert_shows(&right, 3, "text", DEADLINE_NONE);
}

static void a_refused_increment_changes_nothing(void **state) {
    (void)state;
    set(&left, A, "text", 1, DEADLINE_NONE);
    assert_int_equal(try_increment(&left, A, 1, 2), UPDATE_NOT_INTEGER);
    set(&left, A, "-1", 3, DEADLINE_NONE);
    increment(&left, A, -INT64_MAX, 4);
    right = left;
    assert_int_equal(try_increment(&left, A, -1, 5), UPDATE_OVERFLOW);
    objects_assert_same(&left, &right);
    assert_shows(&left, 6, "-9223372036854775808", DEADLINE_NONE);
}

/* The second owner mints the SET late: with or without the first copy, with a greater or a lesser
 * dot. */
static void a_set_that_is_minted_twice_keeps_its_updates(void **state) {
    for (unsigned way = 0; way < 8; way++) {
        (void)begin(state);
        set(&left, B, "10", 1, 50);
        if (way & 1)
            merge(&right, &left);
        increment(&left, B, 1, 2);
        if (way & 2)
            merge(&right, &left);
        set(&right, way & 4 ? A : C, "10", 1, 50);
        assert_shows(&right, 3, way & 2 ? "11" : "10", 50);
        increment(&left, B, 1, 3);
        merge(&left, &right);
        assert_shows(&left, 4, "12", 50);
    }
}

static void an_update_changes_the_digest_and_has_a_time(void **state) {
    (void)state;
    set(&left, A, "1", 1, DEADLINE_NONE);
    uint64_t before = object_digest(&left, bytes_of_text("k"));
    struct updater updater = updater_of(&left, B, 7);
    assert_int_equal(updater_set_deadline(&updater, 99), UPDATE_DONE);
    assert_int_not_equal(object_digest(&left, bytes_of_text("k")), before);
    struct timestamp at;
    assert_true(object_time_of(&left, updater.last, &at) && at.value == 7);
    assert_false(object_time_of(&left, (struct dot){B, 6}, &at));
    assert_int_equal(object_last_change(&left).value, 7);
}

/* The bytes are part of the format: docs/formats/objects.md. */
static void a_body_has_these_bytes_and_no_part_of_them_decodes(void **state) {
    (void)state;
    static const uint8_t BODY[] = {1,    6,    99,   1,    2,    0,    0,    0,   0, 0,
                                   0,    0,    6,    0,    0,    0,    0,    0,   0, 0,
                                   0xfe, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff};
    increment(&left, B, -2, 5);
    assert_int_equal(expire(&left, B, 99, 6), UPDATE_DONE);
    assert_true(bytes_equal(left.siblings[0].body, bytes_of(BODY, sizeof BODY)));
    for (size_t size = 0; size < sizeof BODY; size++)
        assert_false(body_is_valid(bytes_of(BODY, size)));
    struct buffer bytes = {0};
    object_encode(&left, &bytes);
    bytes.data[bytes.size - sizeof BODY] = 2; /* a type of the future */
    assert_false(object_decode(buffer_bytes(&bytes), &right));
    buffer_deinit(&bytes);
}

/* --- random histories ------------------------------------------------------------------------- */

enum { REPLICAS = 3, STEPS = 60, SEEDS = 400 };

/* What has been done to the generation that began at a timestamp, on any replica. */
struct model {
    uint64_t sum, deadline;
};

static struct history {
    struct prng prng;
    struct object replicas[REPLICAS], snapshots[STEPS];
    uint64_t actors[REPLICAS], last_actor;
    struct model generations[STEPS + 1];
    uint64_t last_set, last_set_deadline;
} history;

static void model_increment(struct object *object, uint64_t actor, uint64_t at) {
    int64_t delta = (int64_t)prng_below(&history.prng, 1000) - 300;
    increment(object, actor, delta, at);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling_last_change(sibling).value == at &&
            sibling_lives(sibling, (struct wall_time){at}))
            history.generations[sibling->at.value].sum += (uint64_t)delta;
    }
}

static void model_expire(struct object *object, uint64_t actor, uint64_t deadline, uint64_t at) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (sibling_lives(&object->siblings[i], (struct wall_time){at}))
            history.generations[object->siblings[i].at.value].deadline = deadline;
    }
    (void)expire(object, actor, deadline, at);
}

static void step(uint64_t at, bool has_twins) {
    uint32_t replica = prng_below(&history.prng, REPLICAS), kind = prng_below(&history.prng, 24);
    struct object *object = &history.replicas[replica];
    uint64_t actor = history.actors[replica];
    uint64_t deadline = prng_chance(&history.prng, 1, 2) ? at + prng_below(&history.prng, 20) : 0;
    if (kind == 0) {
        set(object, actor, NULL, at, DEADLINE_NONE);
    } else if (kind == 1) {
        set(object, actor, "10", at, deadline);
        history.last_set = at;
        history.last_set_deadline = history.generations[at].deadline = deadline;
    } else if (kind == 2 && has_twins && history.last_set != 0) {
        set(object, actor, "10", history.last_set, history.last_set_deadline);
    } else if (kind == 3) {
        history.actors[replica] = ++history.last_actor;
    } else if (kind < 7) {
        model_expire(object, actor, deadline, at);
    } else if (kind < 14) {
        model_increment(object, actor, at);
    } else if (at > 1) {
        uint32_t age = prng_below(&history.prng, at > 8 ? 8 : (uint32_t)at - 1);
        merge(object, &history.snapshots[at - 2 - age]);
    }
    history.snapshots[at - 1] = *object;
}

static void run_history(uint64_t seed, bool has_twins) {
    (void)begin(NULL);
    prng_init(&history.prng, seed, 0);
    memset(history.generations, 0, sizeof history.generations);
    history.last_set = history.last_actor = 0;
    for (uint32_t i = 0; i < REPLICAS; i++) {
        object_clear(&history.replicas[i]);
        history.actors[i] = ++history.last_actor;
    }
    for (uint64_t at = 1; at <= STEPS; at++)
        step(at, has_twins);
}

static void every_update_of_a_surviving_generation_counts_once(void **state) {
    (void)state;
    uint32_t judged = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        run_history(seed, true);
        for (uint32_t i = 0; i < REPLICAS; i++) {
            merge(&left, &history.replicas[i]);
            merge(&right, &history.replicas[REPLICAS - 1 - i]);
        }
        object_leave_out_overtaken(&left);
        object_leave_out_overtaken(&right);
        objects_assert_same(&left, &right);
        for (uint32_t i = 0; i < left.sibling_count; i++) {
            const struct sibling *sibling = &left.siblings[i];
            struct body body = body_of(sibling->body);
            assert_int_equal(body_sum(&body), history.generations[sibling->at.value].sum);
            assert_int_equal(sibling_deadline(sibling),
                             history.generations[sibling->at.value].deadline);
            judged += body.share_count > 1;
        }
    }
    assert_true(judged > SEEDS / 4);
}

static void assert_agree(const struct object *one, const struct object *other) {
    objects_assert_same(one, other);
    assert_int_equal(object_digest(one, bytes_of_text("k")),
                     object_digest(other, bytes_of_text("k")));
}

static void check_laws(const struct object *x, const struct object *y, const struct object *z,
                       bool has_twins) {
    left = *x;
    merge(&left, y);
    right = *y;
    merge(&right, x);
    assert_agree(&left, &right);
    merge(&right, y);
    assert_agree(&left, &right);
    merge(&left, z);
    right = *y;
    merge(&right, z);
    merge(&right, x);
    /* Whether a hidden twin has met the other before that was superseded depends on the order. So
     * does whether a hidden value has met a delete, but the digest does not show that. */
    if (!has_twins)
        assert_int_equal(object_digest(&left, bytes_of_text("k")),
                         object_digest(&right, bytes_of_text("k")));
    struct object both = left;
    merge(&both, &right);
    struct object other_way = right;
    merge(&other_way, &left);
    assert_agree(&both, &other_way);
    object_leave_out_overtaken(&left);
    object_leave_out_overtaken(&right);
    assert_agree(&left, &right);
}

static void the_join_is_commutative_idempotent_and_associative(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        run_history(seed, seed % 2 == 0);
        for (uint32_t i = 0; i + 6 < STEPS; i += 3)
            check_laws(&history.snapshots[i], &history.snapshots[i + prng_below(&history.prng, 7)],
                       &history.snapshots[i + prng_below(&history.prng, 7)], seed % 2 == 0);
    }
}

#define TEST(name) cmocka_unit_test_setup(name, begin)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(integers_are_read_as_redis_reads_them),
        TEST(an_expired_value_does_not_uncover_an_older_one),
        TEST(nor_does_a_counter_that_was_founded_after_it),
        TEST(an_increment_keeps_the_deadline_also_after_2038),
        TEST(a_new_deadline_does_not_revive_a_deleted_key),
        TEST(the_deadline_that_was_set_last_counts),
        TEST(counters_founded_apart_are_added_and_expire_apart),
        TEST(a_refused_increment_changes_nothing),
        TEST(a_set_that_is_minted_twice_keeps_its_updates),
        TEST(an_update_changes_the_digest_and_has_a_time),
        TEST(a_body_has_these_bytes_and_no_part_of_them_decodes),
        TEST(every_update_of_a_surviving_generation_counts_once),
        TEST(the_join_is_commutative_idempotent_and_associative),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
