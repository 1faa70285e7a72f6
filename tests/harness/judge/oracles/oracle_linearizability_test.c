#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static void begin(struct recorded *recorded) {
    recorded_begin(recorded, RECORDED_STRICT);
    assert_non_null(recorded->history->log);
}

static void judge(struct recorded *recorded) {
    oracle_check_linearizability(recorded->history, (struct instant){100000000});
}

static uint32_t judged(const struct recorded *recorded) {
    return (uint32_t)(recorded->history->figures[FIGURE_KEYS_LINEARIZABLE] +
                      recorded->history->figures[FIGURE_KEYS_NOT_LINEARIZABLE]);
}

static void get(struct recorded *recorded, uint32_t id, uint64_t begun) {
    struct read_record read;
    struct id_set ids = {.count = 1, .ids = {id}};
    history_begin_read(recorded->history, &read,
                       &(struct read_request){.client = 1, .unasked = 1, .one_winner = true},
                       (struct instant){begun * 1000000});
    history_end_read(recorded->history, &read, &ids, (struct instant){(begun + 2) * 1000000});
}

/* The write is in doubt, so each GET by itself is right. */
static void a_value_that_was_shown_must_not_give_way_to_an_older_one(void **state) {
    (void)state;
    for (uint32_t goes_back = 0; goes_back < 2; goes_back++) {
        struct recorded recorded;
        begin(&recorded);
        uint32_t first = recorded_set(&recorded, 0, 0, 10, 20);
        struct write_request request = {.key = 0, .copies = 2, .blind = true};
        uint32_t second = recorded_write(&recorded, request, NULL, 0, 30, 40, WRITE_IN_DOUBT);
        get(&recorded, second, 50);
        get(&recorded, goes_back ? first : second, 60);
        assert_oracle_silent(&recorded);
        judge(&recorded);
        assert_int_equal(judged(&recorded), 1);
        if (goes_back)
            assert_oracle_speaks(&recorded, ORACLE_LINEARIZABILITY);
        else
            assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

/* The write is in doubt and was shown once: from then on it is there. */
static void a_value_that_was_shown_must_not_vanish(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, "name: recorded\n"
                              "cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, "
                              "strict: true}}\n"
                              "clients: [{count: 2, keys: 4}]\n"
                              "expect: {regular_reads: off}\n");
    struct write_request request = {.key = 0, .copies = 2, .blind = true};
    uint32_t id = recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_IN_DOUBT);
    get(&recorded, id, 30);
    recorded_read(&recorded, 1, 0, NULL, 0, 40, 50);
    assert_oracle_silent(&recorded);
    judge(&recorded);
    assert_oracle_speaks(&recorded, ORACLE_LINEARIZABILITY);
    assert_non_null(strstr(recorded.history->verdict.sentence, "k0 was absent in a read"));
    recorded_end(&recorded);
}

static void concurrent_writes_must_not_take_turns(void **state) {
    (void)state;
    for (uint32_t comes_back = 0; comes_back < 2; comes_back++) {
        struct recorded recorded;
        struct write_request request = {.copies = 2, .blind = true};
        begin(&recorded);
        uint32_t ids[2];
        ids[0] = recorded_write(&recorded, request, NULL, 0, 10, 0, WRITE_UNDER_WAY);
        get(&recorded, ids[0], 12);
        request.client = 1;
        ids[1] = recorded_write(&recorded, request, NULL, 0, 16, 20, WRITE_ACKNOWLEDGED);
        get(&recorded, ids[1], 26);
        get(&recorded, ids[1 - comes_back], 30);
        history_end_write(recorded.history, ids[0], WRITE_ACKNOWLEDGED, (struct instant){40000000});
        judge(&recorded);
        assert_int_equal(recorded.history->figures[FIGURE_KEYS_NOT_LINEARIZABLE], comes_back);
        recorded_end(&recorded);
    }
}

static void a_causal_write_does_not_excuse_the_sets_around_it(void **state) {
    (void)state;
    for (uint32_t goes_back = 0; goes_back < 2; goes_back++) {
        struct recorded recorded;
        begin(&recorded);
        uint32_t first = recorded_set(&recorded, 0, 0, 10, 20);
        get(&recorded, recorded_put(&recorded, 0, 0, NULL, 0, 30, 40), 42);
        struct write_request request = {.key = 0, .copies = 2, .blind = true};
        uint32_t second = recorded_write(&recorded, request, NULL, 0, 50, 55, WRITE_IN_DOUBT);
        get(&recorded, second, 60);
        get(&recorded, goes_back ? first : second, 70);
        judge(&recorded);
        assert_int_equal(recorded.history->figures[FIGURE_STRICT_KEYS_JUDGED], 1);
        assert_int_equal(recorded.history->figures[FIGURE_KEYS_NOT_LINEARIZABLE], goes_back);
        recorded_end(&recorded);
    }
}

static void what_disks_lost_is_not_judged(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded);
    recorded_set(&recorded, 0, 0, 10, 20);
    recorded_lose(&recorded, 1, 0, LOSS_REPLACED, 30, false);
    recorded_lose(&recorded, 1, 1, LOSS_REPLACED, 30, true);
    recorded_read(&recorded, 1, 0, NULL, 0, 40, 50);
    judge(&recorded);
    assert_int_equal(judged(&recorded), 0);
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_value_that_was_shown_must_not_give_way_to_an_older_one),
        cmocka_unit_test(a_value_that_was_shown_must_not_vanish),
        cmocka_unit_test(concurrent_writes_must_not_take_turns),
        cmocka_unit_test(a_causal_write_does_not_excuse_the_sets_around_it),
        cmocka_unit_test(what_disks_lost_is_not_judged),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
