/* Folding: a counter stays small, and keeps its sum in whatever order its copies meet. */
#include "engine/data/object/body.h"

#include "engine/base/prng.h"
#include "engine/data/object/generation.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const uint64_t ALL_KNOWN = UINT64_MAX;

static struct arena arena;

static int clear_arena(void **state) {
    (void)state;
    arena_deinit(&arena);
    return 0;
}

/* Times are in seconds, as an actor's birth is. A window of 0 is that of cluster version 7. */
struct owner {
    uint64_t actor, window, known;
};

static struct timestamp second(uint64_t seconds) {
    return (struct timestamp){seconds == ALL_KNOWN ? seconds
                                                   : seconds * 1000 << TIMESTAMP_LOGICAL_BITS};
}

static uint64_t actor_born_at(uint64_t seconds) {
    return actor_new((struct wall_time){seconds * 1000 - 1}, 0);
}

static struct bytes add(struct bytes body, struct owner owner, uint64_t at, uint64_t amount) {
    static struct object object;
    object.sibling_count = 1;
    object.siblings[0] = (struct sibling){.value = bytes_of_text("0"), .body = body};
    struct updater updater = {.object = &object,
                              .arena = &arena,
                              .actor = owner.actor,
                              .at = second(at),
                              .window_milliseconds = owner.window * 1000,
                              .known = second(owner.known)};
    int64_t sum;
    assert_int_equal(updater_increment(&updater, (int64_t)amount, &sum), UPDATE_DONE);
    assert_true(body_is_valid(object.siblings[0].body));
    return object.siblings[0].body;
}

static struct bytes join(struct bytes left, struct bytes right) {
    struct bytes joined = body_join(left, right, &arena);
    assert_true(joined.size == 0 || body_is_valid(joined));
    return joined;
}

static uint64_t sum_of(struct bytes encoded) {
    struct body body = body_of(encoded);
    return body_sum(&body);
}

static void restarts_do_not_make_a_counter_grow(void **state) {
    (void)state;
    struct bytes body = {0};
    for (uint64_t at = 1; at <= 3000; at++) {
        body = add(body, (struct owner){actor_born_at(at), 2, at - 1}, at, 1);
        assert_true(body_of(body).share_count <= BODY_SHARES_KEPT + 2);
    }
    assert_int_equal(sum_of(body), 3000);
}

static void an_actor_keeps_its_share_until_the_window_ends(void **state) {
    (void)state;
    struct bytes body = {0};
    for (uint64_t at = 1; at <= 12; at++) {
        body = add(body, (struct owner){actor_born_at(1), 10, 0}, at, 1);
        assert_int_equal(body_of(body).share_count, at <= 11 ? 1 : 2);
    }
}

static void a_counter_of_version_7_shrinks_once_all_know_a_window(void **state) {
    (void)state;
    struct bytes body = {0};
    for (uint64_t at = 1; at <= 1100; at++)
        body = add(body, (struct owner){actor_born_at(at), 0, at - 1}, at, 1);
    assert_false(body_of(body).has_windows);
    struct bytes old = body;
    struct owner owner = {actor_born_at(1100), 1000, 1100};
    body = add(body, owner, 1101, 1);
    body = add(body, owner, 1102, 1);
    assert_int_equal(body_of(body).share_count, 1102);
    owner.known = 1101;
    body = add(body, owner, 1103, 1);
    assert_int_equal(body_of(body).share_count, BODY_SHARES_KEPT);
    assert_int_equal(sum_of(body), 1103);
    assert_true(bytes_equal(join(old, body), body));
}

/* Its disk is from when the node was the only member, so it takes itself for that again. */
static void an_old_disk_that_restarts_a_few_times_folds_only_its_own_past(void **state) {
    (void)state;
    struct bytes old = {0};
    for (uint64_t at = 1; at <= 20; at++)
        old = add(old, (struct owner){actor_born_at(at), 1, ALL_KNOWN}, at, 1);
    struct bytes others = add(old, (struct owner){actor_born_at(21), 1, 0}, 21, 1000);
    for (uint64_t at = 101; at < 100 + BODY_SHARES_KEPT; at++)
        old = add(old, (struct owner){actor_born_at(at), 1, ALL_KNOWN}, at, 1);
    assert_int_equal(sum_of(join(old, others)), 1000 + 20 + BODY_SHARES_KEPT - 1);
}

static void bytes_that_no_join_makes_are_refused(void **state) {
    (void)state;
    struct body folded = {.has_windows = true, .base = {.until = {4}, .sum = 9}};
    struct body_share share = {.actor = 1, .at = {5}, .sum = 1, .until = {6}};
    struct bytes valid = body_with_share(&folded, share, &arena);
    assert_true(body_is_valid(valid));
    for (size_t size = 0; size < valid.size; size++)
        assert_false(body_is_valid(bytes_of(valid.data, size)));
    enum { BASE_UNTIL = 2, SHARE = 12 };
    uint8_t bytes[SHARE + sizeof share];
    assert_int_equal(valid.size, sizeof bytes);
    memcpy(bytes, valid.data, sizeof bytes);
    bytes[BASE_UNTIL] = 6;
    assert_false(body_is_valid(bytes_of(bytes, sizeof bytes)));
    memcpy(bytes, valid.data, sizeof bytes);
    bytes[SHARE + offsetof(struct body_share, at)] = 7;
    assert_false(body_is_valid(bytes_of(bytes, sizeof bytes)));
    share.until.value = 0;
    assert_false(
        body_is_valid(body_with_share(&(struct body){.has_windows = true}, share, &arena)));
}

/* --- random histories ------------------------------------------------------------------------- */

/* Update number t adds 4 to the power of t, so a sum shows how often each has counted. */
enum { REPLICAS = 3, UPDATES = 30, SEEDS = 600 };
static const uint64_t EACH_ONCE = 0x1555555555555554;

static uint64_t amount_of(uint64_t update) {
    return (uint64_t)1 << 2 * update;
}

static uint64_t truly_known(struct bytes body) {
    uint64_t known = 0;
    while (known < UPDATES && (sum_of(body) & amount_of(known + 1)) != 0)
        known++;
    return known;
}

/* Fills `copies`, from 1 on, with the body after each update. Replicas restart, go back to old
 * copies, and meet. The first updates are of version 7. */
static void run_history(struct prng *prng, bool knows_truly, struct bytes copies[UPDATES + 1]) {
    struct bytes bodies[REPLICAS] = {0};
    uint64_t actors[REPLICAS] = {0}, raised = prng_below(prng, 8);
    copies[0] = (struct bytes){0};
    for (uint32_t at = 1; at <= UPDATES; at++) {
        uint32_t replica = prng_below(prng, REPLICAS);
        if (actors[replica] == 0 || prng_chance(prng, 1, 2)) {
            actors[replica] = actor_born_at(at);
            if (prng_chance(prng, 1, 6))
                bodies[replica] = copies[prng_below(prng, at)];
        }
        for (uint32_t left = prng_below(prng, 4); left > 0; left--)
            bodies[replica] = join(bodies[replica], copies[at - 1 - prng_below(prng, at) / 4]);
        struct owner owner = {.actor = actors[replica],
                              .window = at <= raised ? 0 : 1 + prng_below(prng, 4),
                              .known = knows_truly ? truly_known(bodies[replica]) : ALL_KNOWN};
        copies[at] = bodies[replica] = add(bodies[replica], owner, at, amount_of(at));
    }
}

/* Counts the histories that have folded, and those that have lost an update. */
static void check_histories(bool knows_truly, uint32_t *folded, uint32_t *lost) {
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct prng prng;
        struct bytes copies[UPDATES + 1], all = {0};
        arena_clear(&arena);
        prng_init(&prng, seed, 0);
        run_history(&prng, knows_truly, copies);
        for (uint32_t i = 1; i <= UPDATES; i++) {
            struct bytes x = copies[i], y = copies[prng_below(&prng, UPDATES + 1)],
                         z = copies[prng_below(&prng, UPDATES + 1)], both = join(x, y);
            assert_true(bytes_equal(both, join(y, x)) && bytes_equal(both, join(both, x)));
            assert_true(bytes_equal(join(both, z), join(x, join(y, z))));
            assert_int_equal(sum_of(both) & ~EACH_ONCE, 0);
            if (knows_truly)
                assert_int_equal(sum_of(both), sum_of(x) | sum_of(y));
            all = join(all, x);
        }
        *folded += body_of(all).base.until.value != 0;
        *lost += sum_of(all) != EACH_ONCE;
    }
}

static void copies_form_a_semilattice_in_which_each_update_counts_once(void **state) {
    (void)state;
    uint32_t folded = 0, lost = 0;
    check_histories(true, &folded, &lost);
    assert_true(folded > SEEDS / 4);
    assert_int_equal(lost, 0);
}

static void an_owner_that_folds_too_early_loses_updates_and_counts_none_twice(void **state) {
    (void)state;
    uint32_t folded = 0, lost = 0;
    check_histories(false, &folded, &lost);
    assert_true(lost > 0);
}

#define TEST(name) cmocka_unit_test_teardown(name, clear_arena)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(restarts_do_not_make_a_counter_grow),
        TEST(an_actor_keeps_its_share_until_the_window_ends),
        TEST(a_counter_of_version_7_shrinks_once_all_know_a_window),
        TEST(an_old_disk_that_restarts_a_few_times_folds_only_its_own_past),
        TEST(bytes_that_no_join_makes_are_refused),
        TEST(copies_form_a_semilattice_in_which_each_update_counts_once),
        TEST(an_owner_that_folds_too_early_loses_updates_and_counts_none_twice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
