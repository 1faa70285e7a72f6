#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define IDS(...) (uint32_t[]){__VA_ARGS__}, sizeof((uint32_t[]){__VA_ARGS__}) / sizeof(uint32_t)

static void sample_node(struct recorded *recorded, struct replica_samples *samples, uint32_t node,
                        uint32_t id, uint64_t asked) {
    struct replica_state held = {.live = {.count = id != 0, .ids = {id}}};
    oracle_check_sample(recorded->history, samples, node, 0, &held,
                        (struct instant){asked * 1000000}, (struct instant){(asked + 1) * 1000000});
}

static void sample(struct recorded *recorded, struct replica_samples *samples, uint32_t id,
                   uint64_t asked) {
    sample_node(recorded, samples, 1, id, asked);
}

static void a_replica_that_forgets_is_noticed(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct replica_samples *samples = replica_samples_create(3, 4);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    sample(&recorded, samples, first, 30);
    sample(&recorded, samples, 0, 40);
    assert_oracle_speaks(&recorded, ORACLE_REPLICA_MONOTONE);
    replica_samples_destroy(samples);
    recorded_end(&recorded);
}

static void a_replica_that_learns_is_not_forgetting(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct replica_samples *samples = replica_samples_create(3, 4);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    uint32_t second = recorded_put(&recorded, 0, 0, IDS(first), 30, 40);
    sample(&recorded, samples, first, 50);
    sample(&recorded, samples, second, 60);
    recorded_delete(&recorded, 0, 0, IDS(second), 70, 80);
    sample(&recorded, samples, 0, 90);
    assert_oracle_silent(&recorded);
    replica_samples_destroy(samples);
    recorded_end(&recorded);
}

static void questions_that_overlap_may_be_answered_in_either_order(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct replica_samples *samples = replica_samples_create(3, 4);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    sample(&recorded, samples, first, 30);
    sample(&recorded, samples, 0, 30);
    assert_oracle_silent(&recorded);
    /* What it held then counts for every later question. */
    sample(&recorded, samples, 0, 32);
    assert_oracle_speaks(&recorded, ORACLE_REPLICA_MONOTONE);
    replica_samples_destroy(samples);
    recorded_end(&recorded);
}

static void a_crash_forgives_what_was_only_in_memory(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct replica_samples *samples = replica_samples_create(3, 4);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    sample(&recorded, samples, first, 30);
    replica_samples_forget(samples, 1, (struct instant){35000000});
    sample(&recorded, samples, 0, 40);
    /* An answer to a question from before the crash says nothing about the time after it. */
    sample(&recorded, samples, first, 34);
    sample(&recorded, samples, 0, 50);
    assert_oracle_silent(&recorded);
    replica_samples_destroy(samples);
    recorded_end(&recorded);
}

/* For each number of replicas that hold a value, and of those that a read need not ask. */
static void a_read_finds_nothing_only_where_enough_have_nothing(void **state) {
    (void)state;
    enum { REPLICAS = 3 };
    for (uint32_t holders = 0; holders <= REPLICAS; holders++) {
        for (uint8_t unasked = 0; unasked < REPLICAS; unasked++) {
            struct recorded recorded;
            recorded_begin(&recorded, RECORDED_PLAIN);
            struct replica_samples *samples = replica_samples_create(REPLICAS, 4);
            recorded.history->samples = samples;
            uint32_t id = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
            for (uint32_t node = 0; node < REPLICAS; node++)
                sample_node(&recorded, samples, node, node < holders ? id : 0, 30);
            struct read_record read = {.begun = 40000000, .unasked = unasked};
            oracle_check_absence(recorded.history, &read, (struct instant){41000000});
            if (holders > unasked)
                assert_oracle_speaks(&recorded, ORACLE_FALSE_ABSENCE);
            else
                assert_oracle_silent(&recorded);
            recorded.history->samples = NULL;
            replica_samples_destroy(samples);
            recorded_end(&recorded);
        }
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_replica_that_forgets_is_noticed),
        cmocka_unit_test(a_replica_that_learns_is_not_forgetting),
        cmocka_unit_test(questions_that_overlap_may_be_answered_in_either_order),
        cmocka_unit_test(a_crash_forgives_what_was_only_in_memory),
        cmocka_unit_test(a_read_finds_nothing_only_where_enough_have_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
