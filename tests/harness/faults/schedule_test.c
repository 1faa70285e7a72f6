#include "harness/faults/schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct scenario *load(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "schedule.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

static void make(struct schedule *schedule, const struct scenario *scenario, uint64_t seed) {
    struct prng prng;
    prng_init(&prng, seed, 7);
    *schedule = (struct schedule){0};
    schedule_make(schedule, scenario, &prng);
}

static const char RANDOM[] =
    "name: random\nduration: 60s\ncluster: {nodes: 5, keyspace: {n: 3, r: 2, w: 2}}\n"
    "faults:\n"
    "  - {at: 1s, for: 50s, kind: random, every: 500ms..2s, lasting: 1s..5s,\n"
    "     kinds: [partition, crash, disk_wipe, pause, clock_step, flap]}\n";

static bool equal(const struct schedule *left, const struct schedule *right) {
    bool same = left->count == right->count;
    for (uint32_t i = 0; same && i < left->count; i++)
        same = left->items[i].at == right->items[i].at &&
               left->items[i].kind == right->items[i].kind &&
               memcmp(left->items[i].from.words, right->items[i].from.words,
                      sizeof left->items[i].from.words) == 0;
    return same;
}

static void one_seed_is_one_schedule_and_another_seed_another(void **state) {
    (void)state;
    struct scenario *scenario = load(RANDOM);
    struct schedule first, again, other;
    make(&first, scenario, 1);
    make(&again, scenario, 1);
    assert_true(first.count > 20);
    assert_true(equal(&first, &again));
    for (uint64_t seed = 2; seed <= 200; seed++) {
        make(&other, scenario, seed);
        assert_false(equal(&first, &other));
        schedule_deinit(&other);
    }
    schedule_deinit(&first);
    schedule_deinit(&again);
    scenario_destroy(scenario);
}

static void actions_are_in_the_order_of_their_times(void **state) {
    (void)state;
    struct scenario *scenario = load(RANDOM);
    struct schedule schedule;
    make(&schedule, scenario, 3);
    for (uint32_t i = 1; i < schedule.count; i++)
        assert_true(schedule.items[i - 1].at <= schedule.items[i].at);
    schedule_deinit(&schedule);
    scenario_destroy(scenario);
}

/* Which nodes do not run after the action, as bits. */
static uint64_t down_after(const struct action *action, uint64_t down) {
    uint64_t nodes = action->from.words[0];
    if (action->kind == ACT_KILL || action->kind == ACT_POWER || action->kind == ACT_PAUSE)
        return down | nodes;
    return action->kind == ACT_START || action->kind == ACT_RESUME ? down & ~nodes : down;
}

/* With W = 2, one disk may be lost, and two nodes of five may be down at once. */
static void survivable_faults_leave_what_an_acknowledgement_promised(void **state) {
    (void)state;
    struct scenario *scenario = load(RANDOM);
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct schedule schedule;
        struct host_set wiped = {0};
        uint64_t down = 0;
        make(&schedule, scenario, seed);
        for (uint32_t i = 0; i < schedule.count; i++) {
            const struct action *action = &schedule.items[i];
            down = down_after(action, down);
            for (uint32_t node = 0; node < 5; node++) {
                if (host_set_has(&action->from, node) &&
                    (action->kind == ACT_WIPE || action->kind == ACT_POWER))
                    host_set_add(&wiped, node);
            }
            assert_true(__builtin_popcountll(down) <= 2);
        }
        assert_true(host_set_count(&wiped) <= 1);
        schedule_deinit(&schedule);
    }
    scenario_destroy(scenario);
}

/* Random faults must take every form, or no scenario tries them all. */
static void random_faults_take_every_form(void **state) {
    (void)state;
    struct scenario *scenario = load(RANDOM);
    bool back = false, forth = false, one_way = false, both_ways = false;
    uint64_t kinds = 0;
    int down_most = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct schedule schedule;
        make(&schedule, scenario, seed);
        uint64_t down = 0;
        for (uint32_t i = 0; i < schedule.count; i++) {
            const struct action *action = &schedule.items[i];
            bool is_block = action->kind == ACT_BLOCK;
            bool goes_on = i > 0 && schedule.items[i - 1].kind == ACT_BLOCK &&
                           schedule.items[i - 1].at == action->at;
            kinds |= 1ull << action->kind;
            back |= action->kind == ACT_CLOCK_STEP && action->milliseconds < -1000;
            forth |= action->kind == ACT_CLOCK_STEP && action->milliseconds > 1000;
            both_ways |= is_block && goes_on;
            one_way |= is_block && !goes_on && schedule.items[i + 1].kind != ACT_BLOCK;
            down = down_after(action, down);
            int count = __builtin_popcountll(down);
            down_most = count > down_most ? count : down_most;
        }
        schedule_deinit(&schedule);
    }
    uint64_t expected = 1ull << ACT_BLOCK | 1ull << ACT_UNBLOCK | 1ull << ACT_KILL |
                        1ull << ACT_POWER | 1ull << ACT_START | 1ull << ACT_WIPE |
                        1ull << ACT_PAUSE | 1ull << ACT_RESUME | 1ull << ACT_CLOCK_STEP;
    assert_int_equal(kinds, expected);
    assert_true(back && forth && one_way && both_ways);
    assert_int_equal(down_most, 2);
    scenario_destroy(scenario);
}

static void a_partition_names_each_side_and_the_rest(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: sides\ncluster: {nodes: 4}\n"
             "clients: [{name: left, count: 2}]\n"
             "faults: [{at: 1s, for: 2s, kind: partition, groups: [\"n2 left\", rest]}]\n");
    struct schedule schedule;
    make(&schedule, scenario, 1);
    assert_int_equal(schedule.count, 3);
    assert_int_equal(schedule.items[0].kind, ACT_BLOCK);
    assert_int_equal(schedule.items[0].from.words[0], 1 << 1 | 1 << 4 | 1 << 5);
    assert_int_equal(schedule.items[0].to.words[0], 1 << 0 | 1 << 2 | 1 << 3);
    assert_int_equal(schedule.items[1].from.words[0], schedule.items[0].to.words[0]);
    assert_int_equal(schedule.items[2].kind, ACT_UNBLOCK);
    assert_int_equal(schedule.items[2].at, 3000000000u);
    assert_true(schedule.items[0].begins && schedule.items[2].ends);
    schedule_deinit(&schedule);
    scenario_destroy(scenario);
}

static void in_a_ring_each_node_sees_a_majority_and_no_two_the_same(void **state) {
    (void)state;
    for (uint32_t count = 3; count <= 9; count++) {
        char text[160];
        snprintf(text, sizeof text,
                 "name: ring\ncluster: {nodes: %u}\n"
                 "faults: [{at: 1s, kind: partition, shape: ring_of_majorities}]\n",
                 count);
        struct scenario *scenario = load(text);
        struct schedule schedule;
        make(&schedule, scenario, 5);
        uint64_t sees[9];
        for (uint32_t i = 0; i < count; i++)
            sees[i] = (1u << count) - 1;
        for (uint32_t i = 0; i < schedule.count; i++) {
            for (uint32_t node = 0; node < count; node++) {
                if (host_set_has(&schedule.items[i].from, node))
                    sees[node] &= ~schedule.items[i].to.words[0];
            }
        }
        for (uint32_t i = 0; i < count; i++) {
            assert_true((uint32_t)__builtin_popcountll(sees[i]) * 2 > count);
            for (uint32_t j = 0; j < count; j++)
                assert_int_equal(sees[i] >> j & 1, sees[j] >> i & 1);
        }
        schedule_deinit(&schedule);
        scenario_destroy(scenario);
    }
}

static void a_picked_node_is_the_same_wherever_it_is_named(void **state) {
    (void)state;
    struct scenario *scenario = load("name: picks\ncluster: {nodes: 5}\n"
                                     "faults:\n"
                                     "  - {at: 1s, kind: pause, nodes: \"pick:1\"}\n"
                                     "  - {at: 2s, kind: resume, nodes: \"pick:1\"}\n"
                                     "  - {at: 3s, kind: pause, nodes: \"pick:2\"}\n");
    uint64_t seen = 0;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct schedule schedule;
        make(&schedule, scenario, seed);
        assert_int_equal(schedule.items[0].from.words[0], schedule.items[1].from.words[0]);
        assert_int_not_equal(schedule.items[0].from.words[0], schedule.items[2].from.words[0]);
        seen |= schedule.items[0].from.words[0];
        schedule_deinit(&schedule);
    }
    assert_int_equal(seen, 31);
    scenario_destroy(scenario);
}

/* A removed member that asks to join again must be refused, so that is drawn, too. */
static void drawn_changes_of_members_leave_enough_of_them(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: random\nduration: 60s\n"
             "cluster: {nodes: 6, founders: 4, keyspace: {n: 3, r: 2, w: 2}}\n"
             "faults:\n"
             "  - {at: 1s, for: 50s, kind: random, every: 1s, kinds: [join, leave, reweigh]}\n");
    bool come_back = false, outnumbered = false;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct schedule schedule;
        make(&schedule, scenario, seed);
        uint64_t members = 0xf, gone = 0;
        for (uint32_t i = 0; i < schedule.count; i++) {
            const struct action *action = &schedule.items[i];
            uint64_t node = action->from.words[0];
            if (action->kind == ACT_JOIN) {
                assert_true((node & members) == 0);
                come_back |= (node & gone) != 0;
                members |= node & ~gone;
            } else if (action->kind == ACT_LEAVE) {
                assert_true((node & members) != 0);
                gone |= node;
                members &= ~node;
            }
            assert_in_range(__builtin_popcountll(members), 3, 6);
            outnumbered |= __builtin_popcountll(gone) >= 3;
        }
        schedule_deinit(&schedule);
    }
    assert_true(come_back && outnumbered);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_seed_is_one_schedule_and_another_seed_another),
        cmocka_unit_test(actions_are_in_the_order_of_their_times),
        cmocka_unit_test(survivable_faults_leave_what_an_acknowledgement_promised),
        cmocka_unit_test(random_faults_take_every_form),
        cmocka_unit_test(drawn_changes_of_members_leave_enough_of_them),
        cmocka_unit_test(a_partition_names_each_side_and_the_rest),
        cmocka_unit_test(in_a_ring_each_node_sees_a_majority_and_no_two_the_same),
        cmocka_unit_test(a_picked_node_is_the_same_wherever_it_is_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
