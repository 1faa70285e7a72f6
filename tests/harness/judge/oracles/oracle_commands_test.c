#include "harness/judge/oracles/oracle_commands.h"

#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* A key becomes linearizable at 15 ms, while a client's WATCH is on its way. */
static enum order_verdict judge_exec(bool is_key_changed) {
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_STRICT);
    recorded_read(&recorded, 0, 0, NULL, 0, 10, 20);
    recorded.history->log->operations[0].watches = true;
    if (is_key_changed)
        (void)recorded_set(&recorded, 1, 0, 30, 40);
    struct write_request exec = {.action = ACTION_WATCH, .blind = true, .copies = 2};
    (void)recorded_write(&recorded, exec, NULL, 0, 50, 60, WRITE_ACKNOWLEDGED);
    enum order_verdict verdict = oracle_check_commands(
        recorded.history, NULL, (uint32_t[]){0, 1, 2}, recorded.history->log->count,
        (struct span){15000000, UINT64_MAX}, (struct instant){70000000});
    recorded_end(&recorded);
    return verdict;
}

static void exec_may_run_after_an_early_watch(void **state) {
    (void)state;
    assert_int_equal(judge_exec(false), ORDER_FOUND);
}

static void an_early_watch_must_notice_a_change(void **state) {
    (void)state;
    assert_int_equal(judge_exec(true), ORDER_NONE);
}

static enum order_verdict judge_on_absent_key(struct write_record write, struct shown reply) {
    struct ordered_command command = {.until = 1};
    struct order_conflict conflict;
    write.is_update = true;
    oracle_describe_write(&write, 1, &reply, &command);
    return command_order_find(&command, 1, &conflict);
}

static void the_expire_of_a_transaction_meets_the_counter_that_it_has_founded(void **state) {
    (void)state;
    for (enum expire_if condition = EXPIRE_ALWAYS; condition < EXPIRE_ANY; condition++) {
        struct write_record multi = {.action = ACTION_MULTI,
                                     .amount = 1,
                                     .ttl = 1,
                                     .expire_if = (uint8_t)condition,
                                     .leaves_deadline = true};
        assert_int_equal(judge_on_absent_key(multi, (struct shown){true, true, 0, 1}),
                         condition == EXPIRE_XX || condition == EXPIRE_GT ? ORDER_FOUND
                                                                          : ORDER_NONE);
    }
}

static void only_a_write_with_a_condition_may_be_declined(void **state) {
    (void)state;
    struct write_record write = {.action = ACTION_SETXX, .is_declined = true};
    assert_int_equal(judge_on_absent_key(write, (struct shown){0}), ORDER_FOUND);
    write.action = ACTION_KEEPTTL;
    assert_int_equal(judge_on_absent_key(write, (struct shown){0}), ORDER_NONE);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(exec_may_run_after_an_early_watch),
        cmocka_unit_test(an_early_watch_must_notice_a_change),
        cmocka_unit_test(the_expire_of_a_transaction_meets_the_counter_that_it_has_founded),
        cmocka_unit_test(only_a_write_with_a_condition_may_be_declined),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
