/* An object has only so many siblings and actors, and a counter only so many values. */
#include "engine/data/object/object.h"
#include "tests/data/support/objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_full_object_refuses_writes_and_stays_as_it_was(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    for (uint32_t i = 0; i < OBJECT_SIBLINGS_WRITE_MAX; i++)
        (void)objects_put(&object, 1, &NOTHING, "v", i);
    struct object before = object;
    struct object_write write = {.value = bytes_of_text("more")};
    struct dot dot;
    assert_int_equal(object_write(&object, 1, &NOTHING, &write, &dot), OBJECT_FULL);
    objects_assert_same(&object, &before);
    /* A write that supersedes makes room again. */
    (void)objects_put(&object, 1, &before.vector, "last", 9);
    assert_int_equal(object.sibling_count, 1);
}

/* More replicas than there can be, each with as many siblings as it takes: they agree whatever the
 * order of merging. */
static void merging_never_refuses_siblings_and_keeps_the_newest(void **state) {
    (void)state;
    enum { SIDES = 10 };
    static struct object sides[SIDES];
    static struct object up;
    static struct object down;
    object_clear(&up);
    object_clear(&down);
    for (uint32_t side = 0; side < SIDES; side++) {
        object_clear(&sides[side]);
        for (uint32_t i = 0; i < OBJECT_SIBLINGS_WRITE_MAX; i++)
            (void)objects_put(&sides[side], side + 1, &NOTHING, "v", 1 + (i * 7 + side) % 300);
    }
    for (uint32_t side = 0; side < SIDES; side++) {
        objects_merge(&up, &sides[side]);
        objects_merge(&down, &sides[SIDES - 1 - side]);
    }
    assert_int_equal(up.sibling_count, OBJECT_SIBLINGS_MAX);
    objects_assert_same(&up, &down);
}

static void too_many_actors_are_refused(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    for (uint64_t actor = 0; actor < VECTOR_ENTRIES_MAX; actor++) {
        struct version_vector seen = object.vector;
        (void)objects_put(&object, actor, &seen, "v", actor);
    }
    struct object before = object;
    struct object_write write = {.value = bytes_of_text("more")};
    struct dot dot;
    assert_int_equal(object_write(&object, 9999, &before.vector, &write, &dot), OBJECT_FULL);
    struct object other;
    object_clear(&other);
    (void)objects_put(&other, 9999, &NOTHING, "w", 1);
    assert_int_equal(object_merge(&object, &other, &objects_arena), OBJECT_FULL);
    objects_assert_same(&object, &before);
}

static void the_oldest_actors_are_left_out(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    for (uint64_t actor = 1; actor <= 9; actor++) {
        struct version_vector seen = object.vector;
        (void)objects_put(&object, actor, &seen, "v", actor);
    }
    struct object beside;
    object_clear(&beside);
    (void)objects_put(&beside, 2, &NOTHING, "superseded", 1);
    struct version_vector lasting = {0};
    assert_true(vector_raise(&lasting, (struct dot){.actor = 4, .counter = 1}));

    object_leave_out_oldest(&object, &beside, &lasting, 5);

    assert_int_equal(object.vector.count, 5);
    static const uint64_t STAYS[] = {2, 4, 7, 8, 9};
    for (uint32_t i = 0; i < 5; i++)
        assert_int_equal(object.vector.dots[i].actor, STAYS[i]);
    objects_merge(&object, &beside);
    assert_int_equal(object.sibling_count, 1);
    assert_true(objects_hold(&object, "v"));
    object_leave_out_oldest(&object, NULL, &NOTHING, 0);
    assert_int_equal(object.vector.count, 1); /* the sibling's */
}

/* The actors 2 and 3 have a sibling each, and of each actor there is a dot that is not known. */
static void folding_keeps_all_that_is_known_of_the_actors_that_stay(void **state) {
    (void)state;
    enum { OWN = 1, GOES = 4, ACTORS = 4, WRITES = 9 };
    struct object object;
    object_clear(&object);
    (void)objects_put(&object, OWN, &NOTHING, "first", 1);
    (void)objects_put(&object, GOES, &object.vector, "second", 2);
    const struct version_vector seen = object.vector;
    (void)objects_put(&object, 2, &seen, "left", 3);
    (void)objects_put(&object, 3, &seen, "right", 4);
    assert_int_equal(object.sibling_count, 2);
    for (uint64_t actor = 1; actor <= ACTORS; actor++) {
        assert_true(vector_raise(&object.vector, (struct dot){actor, WRITES}));
        assert_true(vector_remove(&object.vector, (struct dot){actor, 2 + actor}));
    }
    const struct object before = object;
    object_fold(&object, OWN, (struct timestamp){3});
    objects_assert_same(&object, &before);
    object_fold(&object, OWN, (struct timestamp){4});
    for (uint64_t actor = 1; actor <= ACTORS; actor++) {
        for (uint64_t counter = 1; counter <= WRITES; counter++) {
            struct dot dot = {actor, counter};
            assert_int_equal(vector_covers(&object.vector, dot),
                             actor != GOES && vector_covers(&before.vector, dot));
        }
    }
    assert_int_equal(object.vector.gap_count, ACTORS - 1);
}

static void a_counter_that_cannot_grow_is_refused(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    struct version_vector forged = {0};
    assert_true(vector_raise(&forged, (struct dot){.actor = 1, .counter = UINT64_MAX}));
    struct object_write write = {.value = bytes_of_text("v")};
    struct dot dot;
    assert_int_equal(object_write(&object, 1, &forged, &write, &dot), OBJECT_FULL);
    assert_true(object_is_empty(&object));
}

static void what_any_number_of_replicas_takes_apart_survives_their_merge(void **state) {
    (void)state;
    static struct object all;
    static struct object side;
    for (uint8_t n = 1; n <= REPLICAS_MAX; n++) {
        struct object_write write = {.value = bytes_of_text("v"), .at = {1}, .replicas = n};
        struct dot dot;
        uint32_t taken = 0;
        object_clear(&all);
        for (uint64_t actor = 1; actor <= n; actor++) {
            object_clear(&side);
            while (object_write(&side, actor, &NOTHING, &write, &dot) == OBJECT_OK)
                taken++;
            objects_merge(&all, &side);
        }
        assert_int_equal(all.sibling_count, taken);
        assert_true(taken >= 34U * n);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_object_refuses_writes_and_stays_as_it_was),
        cmocka_unit_test(merging_never_refuses_siblings_and_keeps_the_newest),
        cmocka_unit_test(too_many_actors_are_refused),
        cmocka_unit_test(the_oldest_actors_are_left_out),
        cmocka_unit_test(folding_keeps_all_that_is_known_of_the_actors_that_stay),
        cmocka_unit_test(a_counter_that_cannot_grow_is_refused),
        cmocka_unit_test(what_any_number_of_replicas_takes_apart_survives_their_merge),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
