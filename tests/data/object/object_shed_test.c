/* An expired generation without its value is the same generation, and an extension survives it. */
#include "engine/data/object/generation.h"
#include "engine/data/object/object_shed.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { DEADLINE = 5000, EXTENDED = 9000 };
static const struct wall_time BEFORE = {DEADLINE}, AFTER = {DEADLINE + 1};
static const char VALUE[] = "a value that is long enough to be worth shedding";

static struct object whole, shed;
static struct buffer encoded;
static struct arena arena;

static void set(struct object *object, uint64_t actor, const char *value, uint64_t at) {
    struct object_write write = {
        .value = bytes_of_text(value), .at = {at}, .deadline = DEADLINE, .blind = true};
    struct dot dot;
    object_clear(object);
    assert_int_equal(object_write(object, actor, NULL, &write, &dot), OBJECT_OK);
}

static void extend(struct object *object) {
    struct updater updater = {
        .object = object, .arena = &arena, .actor = 9, .at = {200}, .now = BEFORE};
    assert_int_equal(updater_set_deadline(&updater, EXTENDED), UPDATE_DONE);
}

static void merge(struct object *object, const struct object *other) {
    assert_int_equal(object_merge(object, other, &arena), OBJECT_OK);
    object_settle(object);
}

static int set_up(void **state) {
    (void)state;
    set(&whole, 2, VALUE, 100);
    assert_true(object_encode_shed(&whole, AFTER, &encoded));
    assert_true(object_decode(buffer_bytes(&encoded), &shed));
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    buffer_deinit(&encoded);
    arena_deinit(&arena);
    return 0;
}

static void assert_lives_on(const struct object *object) {
    struct key_view view;
    object_view(object, AFTER, &view);
    assert_true(bytes_equal(view.value, bytes_of_text(VALUE)));
    assert_int_equal(view.deadline, EXTENDED);
}

static void only_what_has_expired_is_shed_and_only_once(void **state) {
    (void)state;
    assert_false(object_encode_shed(&whole, BEFORE, &encoded));
    assert_false(object_encode_shed(&shed, AFTER, &encoded));
    assert_int_equal(shed.siblings[0].value.size, SHED_HASH_BYTES);
    struct bytes key = bytes_of_text("k");
    assert_int_equal(object_digest(&shed, key), object_digest(&whole, key));
}

static void it_hides_older_values_and_never_shows_whatever_the_clock(void **state) {
    (void)state;
    set(&whole, 1, "older", 50);
    merge(&shed, &whole);
    assert_false(object_exists(&shed, BEFORE));
}

/* The extension was made on the same dot, on a twin that loses, or on one that wins. */
static void an_extension_brings_the_value_back_in_either_order(void **state) {
    (void)state;
    static struct object merged;
    for (uint64_t actor = 1; actor <= 3; actor++) {
        set(&whole, actor, VALUE, 100);
        extend(&whole);
        merged = shed;
        merge(&merged, &whole);
        assert_lives_on(&merged);
        merge(&whole, &shed);
        assert_lives_on(&whole);
    }
}

static void it_takes_no_value_from_another_write_of_the_same_instant(void **state) {
    (void)state;
    set(&whole, 3, "another value of the same instant", 100);
    merge(&shed, &whole);
    assert_true(sibling_is_shed(&shed.siblings[0]));
}

/* Whichever way the hash would decide, a replica that has both values must keep its winner. */
static void a_tie_with_it_is_decided_by_the_values(void **state) {
    (void)state;
    static struct object rival, decided, undecided;
    static const char *const RIVALS[] = {"", "a", "b", "\xff\xff\xff"};
    for (uint32_t i = 0; i < 8; i++) {
        set(&rival, i % 2 == 0 ? 1 : 3, RIVALS[i / 2], 100);
        decided = whole;
        merge(&decided, &rival);
        uint64_t winner = object_winner(&decided)->dot.actor;
        undecided = shed;
        merge(&undecided, &rival);
        merge(&decided, &undecided);
        merge(&undecided, &decided);
        assert_int_equal(object_live_count(&undecided), 1);
        assert_int_equal(object_winner(&undecided)->dot.actor, winner);
        assert_int_equal(object_winner(&decided)->dot.actor, winner);
    }
}

static void what_a_delete_leaves_of_it_can_be_decoded(void **state) {
    (void)state;
    struct object_write write = {.at = {300}, .tombstone = true, .blind = true};
    struct dot dot;
    struct buffer deleted = {0};
    object_clear(&whole);
    assert_int_equal(object_write(&whole, 7, NULL, &write, &dot), OBJECT_OK);
    merge(&shed, &whole);
    object_encode(&shed, &deleted);
    assert_true(object_decode(buffer_bytes(&deleted), &whole));
    buffer_deinit(&deleted);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(only_what_has_expired_is_shed_and_only_once),
        TEST(it_hides_older_values_and_never_shows_whatever_the_clock),
        TEST(an_extension_brings_the_value_back_in_either_order),
        TEST(it_takes_no_value_from_another_write_of_the_same_instant),
        TEST(a_tie_with_it_is_decided_by_the_values),
        TEST(what_a_delete_leaves_of_it_can_be_decoded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
