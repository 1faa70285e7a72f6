#include "engine/data/object/object.h"
#include "tests/data/support/objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* DeCandia et al., figure 3: the history of one object over time. */
static void the_example_of_the_dynamo_paper_holds(void **state) {
    (void)state;
    enum { SX = 1, SY = 2, SZ = 3 };
    struct object d1;
    struct object d2;
    object_clear(&d1);
    (void)objects_put(&d1, SX, &NOTHING, "D1", 1);
    assert_int_equal(vector_counter(&d1.vector, SX), 1);
    d2 = d1;
    (void)objects_put(&d2, SX, &d1.vector, "D2", 2);
    assert_int_equal(vector_counter(&d2.vector, SX), 2);
    assert_int_equal(d2.sibling_count, 1);
    struct object d3 = d2;
    (void)objects_put(&d3, SY, &d2.vector, "D3", 3);
    struct object d4 = d2;
    (void)objects_put(&d4, SZ, &d2.vector, "D4", 4);

    /* A replica that knows D1 or D2 and receives D4 can tell that it is newer. */
    struct object old = d1;
    objects_merge(&old, &d4);
    objects_assert_same(&old, &d4);
    /* A replica that knows D3 and receives D4 finds no causal relation: both stay. */
    struct object both = d3;
    objects_merge(&both, &d4);
    assert_int_equal(both.sibling_count, 2);
    assert_true(objects_hold(&both, "D3") && objects_hold(&both, "D4"));

    struct object d5 = both;
    (void)objects_put(&d5, SX, &both.vector, "D5", 5);
    assert_int_equal(d5.sibling_count, 1);
    assert_int_equal(d5.vector.count, 3);
    assert_int_equal(vector_counter(&d5.vector, SX), 3);
    assert_int_equal(vector_counter(&d5.vector, SY), 1);
    assert_int_equal(vector_counter(&d5.vector, SZ), 1);
    objects_merge(&d5, &d3);
    objects_merge(&d5, &d4);
    assert_int_equal(d5.sibling_count, 1);
    assert_true(objects_hold(&d5, "D5"));
}

static void concurrent_updates_become_siblings(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    (void)objects_put(&object, 1, &NOTHING, "a", 1);
    struct version_vector seen = object.vector;
    (void)objects_put(&object, 1, &seen, "b", 2);
    (void)objects_put(&object, 1, &seen, "c", 3);
    assert_int_equal(object.sibling_count, 2);
    assert_true(objects_hold(&object, "b") && objects_hold(&object, "c"));
    (void)objects_put(&object, 1, NULL, "d", 4);
    assert_int_equal(object.sibling_count, 3);
}

static void a_sequence_of_blind_writes_leaves_one_value(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    for (uint64_t i = 1; i <= 1000; i++) {
        struct object_write write = {.value = bytes_of_text("v"), .at = {i}, .blind = true};
        struct dot dot;
        assert_int_equal(object_write(&object, i % 3, NULL, &write, &dot), OBJECT_OK);
        assert_int_equal(object.sibling_count, 1);
    }
    assert_int_equal(object.vector.count, 3);
}

static void a_context_from_elsewhere_keeps_late_arrivals_out(void **state) {
    (void)state;
    struct object here;
    struct object there;
    object_clear(&here);
    object_clear(&there);
    (void)objects_put(&there, 2, &NOTHING, "old", 1);
    (void)objects_put(&here, 1, &there.vector, "new", 2);
    objects_merge(&here, &there);
    assert_int_equal(here.sibling_count, 1);
    assert_true(objects_hold(&here, "new"));
}

/* What releases 0.1 and 0.2 did to a write that had met a newer one. */
static void raise_as_released(struct object *object, struct dot dot, uint64_t at) {
    struct sibling *sibling = &object->siblings[object_sibling(object, dot) - object->siblings];
    sibling->at.value = at;
    sibling->flags &= (uint8_t)~SIBLING_OVERTAKEN;
}

static void a_timestamp_that_was_raised_stays_raised(void **state) {
    (void)state;
    struct object here;
    object_clear(&here);
    struct dot dot = objects_put(&here, 1, &NOTHING, "v", 5);
    struct object there = here;
    raise_as_released(&there, dot, 9);
    assert_true(object_digest(&here, bytes_of_text("k")) !=
                object_digest(&there, bytes_of_text("k")));
    struct object both = here;
    objects_merge(&both, &there);
    objects_merge(&there, &here);
    objects_assert_same(&both, &there);
    assert_int_equal(both.siblings[0].at.value, 9);
}

/* Two plain writes meet. Meanwhile a third client, which has seen neither, writes with a
 * context. */
static void what_may_come_again_outlives_a_write_that_has_not_seen_it(void **state) {
    (void)state;
    struct object here;
    struct object there;
    object_clear(&here);
    object_clear(&there);
    struct object_write early = {.value = bytes_of_text("early"), .at = {5}, .blind = true};
    struct object_write late = {.value = bytes_of_text("late"), .at = {7}, .blind = true};
    struct dot overtaken;
    struct dot dot;
    assert_int_equal(object_write(&here, 1, NULL, &early, &overtaken), OBJECT_OK);
    assert_int_equal(object_write(&there, 2, NULL, &late, &dot), OBJECT_OK);
    objects_merge(&here, &there);
    object_settle(&here);
    objects_merge(&there, &here);
    assert_int_equal(object_live_count(&here), 1);

    struct object seen = here;
    object_leave_out_overtaken(&seen);
    assert_false(vector_covers(&seen.vector, overtaken));
    (void)objects_put(&there, 2, &seen.vector, "with context", 8);
    raise_as_released(&here, overtaken, 9);
    object_settle(&here);
    objects_merge(&here, &there);
    assert_true(objects_hold(&here, "early"));
    assert_int_equal(object_winner(&here)->at.value, 9);
}

/* SET a, DEL, then DDEL by a client that has seen the deletion, each through a replica that has not
 * met the others. */
static void
what_a_blind_write_took_the_place_of_stays_away_when_a_context_supersedes_that_write(void **state) {
    (void)state;
    struct object replicas[3];
    struct dot dot;
    for (uint32_t i = 0; i < 3; i++)
        object_clear(&replicas[i]);
    struct object_write old = {.value = bytes_of_text("old"), .at = {5}, .blind = true};
    struct object_write deletion = {.at = {7}, .blind = true, .tombstone = true};
    assert_int_equal(object_write(&replicas[0], 1, NULL, &old, &dot), OBJECT_OK);
    assert_int_equal(object_write(&replicas[1], 2, NULL, &deletion, &dot), OBJECT_OK);
    struct object seen = replicas[1];
    object_leave_out_overtaken(&seen);
    assert_int_equal(seen.vector.reach.value, 7);
    struct object_write removal = {.at = {9}, .tombstone = true};
    assert_int_equal(object_write(&replicas[2], 3, &seen.vector, &removal, &dot), OBJECT_OK);

    for (uint32_t first = 0; first < 3; first++) {
        struct object all = replicas[first];
        for (uint32_t i = 1; i < 3; i++) {
            objects_merge(&all, &replicas[(first + i) % 3]);
            object_settle(&all);
        }
        assert_int_equal(object_live_count(&all), 0);
        struct buffer bytes = {0};
        struct object decoded;
        object_encode(&all, &bytes);
        assert_true(object_decode(buffer_bytes(&bytes), &decoded));
        assert_int_equal(object_sibling(&decoded, dot)->reach.value, 7);
        buffer_deinit(&bytes);
    }
}

/* The first write gets its later timestamp at one replica, and is superseded at another that does
 * not know of that yet. */
static void what_has_been_superseded_hides_nothing(void **state) {
    (void)state;
    struct object here, there;
    struct dot first, other;
    struct object_write write = {.value = bytes_of_text("first"), .at = {5}, .blind = true};
    object_clear(&here);
    assert_int_equal(object_write(&here, 1, NULL, &write, &first), OBJECT_OK);
    there = here;
    write = (struct object_write){.value = bytes_of_text("second"), .at = {7}, .blind = true};
    assert_int_equal(object_write(&here, 2, NULL, &write, &other), OBJECT_OK);
    assert_int_equal(here.sibling_count, 1);

    raise_as_released(&there, first, 9);
    write = (struct object_write){.value = bytes_of_text("third"), .at = {8}, .blind = true};
    assert_int_equal(object_write(&there, 3, NULL, &write, &other), OBJECT_OK);
    object_settle(&there);
    assert_true(bytes_equal(object_winner(&there)->value, bytes_of_text("first")));

    objects_merge(&here, &there);
    object_settle(&here);
    assert_int_equal(object_live_count(&here), 1);
    assert_true(bytes_equal(object_winner(&here)->value, bytes_of_text("third")));
}

static void the_newest_value_wins_whatever_was_deleted_beside_it(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    assert_null(object_winner(&object));
    (void)objects_put(&object, 5, &NOTHING, "early", 10);
    (void)objects_put(&object, 1, &NOTHING, "late", 20);
    (void)objects_put(&object, 7, &NOTHING, "late too", 20);
    assert_true(bytes_equal(object_winner(&object)->value, bytes_of_text("late too")));
    struct object_write removal = {
        .value = bytes_of_text("ignored"), .at = {30}, .tombstone = true};
    struct dot dot;
    assert_int_equal(object_write(&object, 1, &NOTHING, &removal, &dot), OBJECT_OK);
    assert_true(bytes_equal(object_winner(&object)->value, bytes_of_text("late too")));
    assert_int_equal(object_live_count(&object), 3);
    assert_int_equal(object.sibling_count, 4);
    (void)objects_put(&object, 2, &NOTHING, "after", 40);
    assert_true(bytes_equal(object_winner(&object)->value, bytes_of_text("after")));
}

static void digests_tell_clocks_and_keys_apart(void **state) {
    (void)state;
    struct bytes key = bytes_of_text("k");
    struct object object;
    struct object other;
    object_clear(&object);
    object_clear(&other);
    assert_int_equal(object_digest(&object, key), 0);
    (void)objects_put(&object, 1, &NOTHING, "a", 1);
    (void)objects_put(&other, 1, &NOTHING, "whatever", 1);
    uint64_t digest = object_digest(&object, key);
    assert_true(digest != 0);
    assert_true(digest == object_digest(&other, key));
    assert_true(digest != object_digest(&object, bytes_of_text("l")));
    (void)objects_put(&object, 1, &NOTHING, "b", 2);
    struct version_vector seen = other.vector;
    (void)objects_put(&other, 1, &seen, "b", 2);
    /* The vectors are equal now, the siblings are not. */
    assert_true(vector_descends(&object.vector, &other.vector));
    assert_true(vector_descends(&other.vector, &object.vector));
    assert_true(object_digest(&object, key) != object_digest(&other, key));
    objects_merge(&object, &other);
    assert_true(object_digest(&object, key) == object_digest(&other, key));
}

static void merge_blind(struct object *object, uint64_t actor, const char *value) {
    struct object_write write = {.value = bytes_of_text(value), .at = {7}, .blind = true};
    struct object minted;
    struct dot dot;
    object_clear(&minted);
    assert_int_equal(object_write(&minted, actor, NULL, &write, &dot), OBJECT_OK);
    objects_merge(object, &minted);
}

/* Owners 1 and 3 have minted one write, and the dot of its rival lies between theirs. */
static void no_rival_sorts_between_two_copies_of_a_write(void **state) {
    (void)state;
    static const char *const VALUES[] = {"a", "b"};
    for (uint32_t copied = 0; copied < 2; copied++) {
        struct object object;
        object_clear(&object);
        merge_blind(&object, 1, VALUES[copied]);
        for (uint64_t actor = 2; actor <= 3; actor++) {
            merge_blind(&object, actor, VALUES[actor == 2 ? 1 - copied : copied]);
            object_settle(&object);
            assert_int_equal(object_live_count(&object), 1);
            assert_true(bytes_equal(object_winner(&object)->value, bytes_of_text("b")));
        }
    }
}

static void a_tie_that_a_release_decided_by_dot_stays_decided(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    merge_blind(&object, 1, "b");
    merge_blind(&object, 2, "a");
    object.siblings[0].flags |= SIBLING_OVERTAKEN;
    merge_blind(&object, 1, "b");
    object_settle(&object);
    assert_int_equal(object_live_count(&object), 1);
    assert_true(bytes_equal(object_winner(&object)->value, bytes_of_text("a")));
}

static void store_and_load(struct object *object, struct buffer *stored) {
    object_settle(object);
    object_encode(object, stored);
    assert_true(object_decode(buffer_bytes(stored), object));
}

/* A release stored a@5 beside x@20 on one replica, and a@21 beside x@20 on another. If each dropped
 * what it hides, their merge would be empty. */
static void released_replicas_that_hide_different_siblings_agree_on_one(void **state) {
    (void)state;
    struct object_write a = {.value = bytes_of_text("a"), .at = {5}, .blind = true};
    struct object_write x = {.value = bytes_of_text("x"), .at = {20}, .blind = true};
    struct object here, there;
    struct buffer stored[2] = {{0}, {0}};
    struct dot raised, rival;
    object_clear(&here);
    object_clear(&there);
    assert_int_equal(object_write(&here, 1, NULL, &a, &raised), OBJECT_OK);
    assert_int_equal(object_write(&there, 2, NULL, &x, &rival), OBJECT_OK);
    objects_merge(&here, &there);
    there = here;
    raise_as_released(&there, raised, 21);
    store_and_load(&here, &stored[0]);
    store_and_load(&there, &stored[1]);
    assert_true(bytes_equal(object_winner(&here)->value, x.value));
    for (uint32_t turn = 0; turn < 2; turn++) {
        struct object merged = turn == 0 ? here : there;
        objects_merge(&merged, turn == 0 ? &there : &here);
        object_settle(&merged);
        assert_int_equal(object_live_count(&merged), 1);
        assert_true(bytes_equal(object_winner(&merged)->value, a.value));
    }
    buffer_deinit(&stored[0]);
    buffer_deinit(&stored[1]);
}

static const struct object_write OLD_SET = {
    .value = {(const uint8_t *)"old", 3}, .at = {5}, .deadline = 99, .blind = true};
static const struct object_write LATER_DEL = {.at = {7}, .tombstone = true, .blind = true};

/* The write as a replica mints it that holds nothing. */
static struct dot mint_alone(struct object *object, uint64_t actor,
                             const struct version_vector *context, struct object_write write) {
    struct dot dot;
    object_clear(object);
    assert_int_equal(object_write(object, actor, context, &write, &dot), OBJECT_OK);
    return dot;
}

/* Earlier programs keep the value, so the digest must not depend on it. */
static void a_delete_frees_a_value_that_its_replica_lacked(void **state) {
    (void)state;
    struct version_vector reaching = {.reach = {5}};
    for (int has_context = 0; has_context < 2; has_context++) {
        struct object object, deleted;
        struct buffer stored = {0};
        struct object_write deletion = LATER_DEL;
        deletion.blind = !has_context;
        struct dot dot = mint_alone(&object, 1, NULL, OLD_SET);
        (void)mint_alone(&deleted, 2, has_context ? &reaching : NULL, deletion);
        objects_merge(&object, &deleted);
        struct object kept = object;
        kept.siblings[0].flags |= SIBLING_OVERTAKEN;
        store_and_load(&object, &stored);
        const struct sibling *rest = object_sibling(&object, dot);
        assert_true(sibling_is_hidden_tombstone(rest) && rest->at.value == 5);
        assert_true(rest->value.size == 0 && sibling_is_plain(rest));
        assert_true(object_digest(&object, OLD_SET.value) == object_digest(&kept, OLD_SET.value));
        struct object both = object;
        objects_merge(&both, &kept);
        objects_merge(&kept, &object);
        objects_assert_same(&both, &object);
        objects_assert_same(&kept, &object);
        buffer_deinit(&stored);
    }
}

static void a_freed_value_returns_if_a_release_raised_it_above_the_delete(void **state) {
    (void)state;
    struct object here, there, deleted;
    struct dot dot = mint_alone(&here, 1, NULL, OLD_SET);
    (void)mint_alone(&deleted, 2, NULL, LATER_DEL);
    there = here;
    raise_as_released(&there, dot, 9);
    objects_merge(&here, &deleted);
    object_settle(&here);
    objects_merge(&here, &there);
    object_settle(&here);
    assert_true(bytes_equal(object_winner(&here)->value, OLD_SET.value));
}

/* Otherwise anti-entropy would take the two replicas for equal. */
static void a_freed_value_differs_from_its_copy_when_the_delete_is_lost(void **state) {
    (void)state;
    struct object here, there, deleted;
    (void)mint_alone(&here, 1, NULL, OLD_SET);
    (void)mint_alone(&deleted, 2, NULL, LATER_DEL);
    there = here;
    objects_merge(&here, &deleted);
    object_settle(&here);
    object_drop_superseded(&here, &there, LATER_DEL.at);
    object_settle(&here);
    assert_int_equal(here.sibling_count, 1);
    assert_true(object_digest(&here, OLD_SET.value) != object_digest(&there, OLD_SET.value));
}

static void an_old_write_that_replaces_what_is_held_was_lost_and_not_deleted(void **state) {
    (void)state;
    const struct timestamp known = {9};
    struct object first, second, later;
    object_clear(&first);
    (void)objects_put(&first, 1, &NOTHING, "first", 1);
    second = first;
    (void)objects_put(&second, 1, &first.vector, "second", 2);
    /* As a read does, where the old disk knows the first write. */
    later = first;
    object_drop_superseded(&later, &second, (struct timestamp){1});
    object_drop_superseded(&second, &later, known);
    assert_true(objects_hold(&second, "second"));

    /* Here a newer write explains it. */
    object_clear(&later);
    (void)objects_put(&later, 2, &NOTHING, "deleted", 3);
    (void)objects_put(&later, 3, &first.vector, "newer", 10);
    object_drop_superseded(&later, &first, known);
    assert_true(objects_hold(&later, "newer") && !objects_hold(&later, "deleted"));
}

static void a_delete_frees_no_value_that_it_does_not_hide(void **state) {
    (void)state;
    for (int has_context = 0; has_context < 2; has_context++) {
        struct object object, deleted;
        struct object_write deletion = {
            .at = {has_context ? 7 : 5}, .tombstone = true, .blind = !has_context};
        (void)mint_alone(&object, 1, NULL, OLD_SET);
        (void)mint_alone(&deleted, 2, has_context ? &NOTHING : NULL, deletion);
        objects_merge(&object, &deleted);
        object_settle(&object);
        assert_true(bytes_equal(object_winner(&object)->value, OLD_SET.value));
    }
}

static void a_write_with_a_context_need_not_pass_other_such_writes(void **state) {
    (void)state;
    struct object object;
    object_clear(&object);
    (void)objects_put(&object, 1, &NOTHING, "newer", 9);
    struct object_write write = {.value = bytes_of_text("v"), .at = {5}};
    assert_int_equal(object_newer_than(&object, &write).value, 0);
    merge_blind(&object, 2, "hides it");
    assert_int_equal(object_newer_than(&object, &write).value, 9);
}

static void a_write_that_two_owners_minted_is_not_newer_than_itself(void **state) {
    (void)state;
    const struct object_write held = {.value = bytes_of_text("a"), .at = {7}, .blind = true};
    struct object object;
    struct dot dot;
    object_clear(&object);
    assert_int_equal(object_write(&object, 5, NULL, &held, &dot), OBJECT_OK);
    assert_int_equal(object_newer_than(&object, &held).value, 0);
    struct object_write others[] = {held, held, held, held};
    others[0].value = bytes_of_text("b");
    others[1].blind = false;
    others[2].tombstone = true;
    others[3].at.value = 6;
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        assert_int_equal(object_newer_than(&object, &others[i]).value, 7);
        others[i].at.value = 8;
        assert_int_equal(object_newer_than(&object, &others[i]).value, 0);
    }
}

static void a_late_copy_of_a_write_leaves_the_first_beside_it(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 4; i++) {
        const struct object_write write = {
            .value = bytes_of_text("a"), .at = {7}, .blind = true, .tombstone = i / 2};
        struct object object;
        struct dot dot;
        object_clear(&object);
        assert_int_equal(object_write(&object, 5, NULL, &write, &dot), OBJECT_OK);
        assert_int_equal(object_write(&object, i % 2 ? 4 : 6, NULL, &write, &dot), OBJECT_OK);
        assert_int_equal(object.sibling_count, 2);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_example_of_the_dynamo_paper_holds),
        cmocka_unit_test(concurrent_updates_become_siblings),
        cmocka_unit_test(a_sequence_of_blind_writes_leaves_one_value),
        cmocka_unit_test(a_context_from_elsewhere_keeps_late_arrivals_out),
        cmocka_unit_test(a_timestamp_that_was_raised_stays_raised),
        cmocka_unit_test(what_may_come_again_outlives_a_write_that_has_not_seen_it),
        cmocka_unit_test(
            what_a_blind_write_took_the_place_of_stays_away_when_a_context_supersedes_that_write),
        cmocka_unit_test(what_has_been_superseded_hides_nothing),
        cmocka_unit_test(the_newest_value_wins_whatever_was_deleted_beside_it),
        cmocka_unit_test(digests_tell_clocks_and_keys_apart),
        cmocka_unit_test(no_rival_sorts_between_two_copies_of_a_write),
        cmocka_unit_test(a_tie_that_a_release_decided_by_dot_stays_decided),
        cmocka_unit_test(released_replicas_that_hide_different_siblings_agree_on_one),
        cmocka_unit_test(a_delete_frees_a_value_that_its_replica_lacked),
        cmocka_unit_test(a_freed_value_returns_if_a_release_raised_it_above_the_delete),
        cmocka_unit_test(a_freed_value_differs_from_its_copy_when_the_delete_is_lost),
        cmocka_unit_test(an_old_write_that_replaces_what_is_held_was_lost_and_not_deleted),
        cmocka_unit_test(a_delete_frees_no_value_that_it_does_not_hide),
        cmocka_unit_test(a_write_with_a_context_need_not_pass_other_such_writes),
        cmocka_unit_test(a_write_that_two_owners_minted_is_not_newer_than_itself),
        cmocka_unit_test(a_late_copy_of_a_write_leaves_the_first_beside_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
