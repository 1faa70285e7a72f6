/* Histories and stored objects that break one promise of expiry or counters, and their sound twins.
 * Three nodes own k0. Times are milliseconds, and a clock shows EPOCH plus the time. */
#include "harness/judge/oracles/oracle_updates.h"

#include "engine/data/object/body.h"
#include "harness/judge/record/written_value.h"
#include "harness/judge/truth/uptime.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { N1, N2, N3, NODES, EPOCH = 1000000, START = 2000 };

static const uint16_t OWNERS[2 * NODE_REPLICAS_MAX] = {N1, N2, N3, NO_OWNER};

static struct {
    struct recorded recorded;
    struct history *history;
    struct arena arena;
    struct object object;
    uint64_t now;
} bench;

static struct instant now(void) {
    return (struct instant){bench.now * 1000000};
}

static void pass(uint64_t milliseconds) {
    bench.now += milliseconds;
    for (uint32_t node = 0; node < NODES; node++)
        updates_note_step(bench.history, node, (struct wall_time){EPOCH + bench.now}, now());
}

static int begin(void **state) {
    (void)state;
    recorded_begin(&bench.recorded, "name: updates\nclients: [{count: 2, keys: 1, ttl: 1s}]\n");
    bench.history = bench.recorded.history;
    bench.history->owners = OWNERS;
    recorded_serve(&bench.recorded);
    bench.now = 0;
    pass(START);
    return 0;
}

static int end(void **state) {
    (void)state;
    arena_deinit(&bench.arena);
    recorded_end(&bench.recorded);
    return 0;
}

static uint32_t ask_for(struct write_request request) {
    request.copies = 2;
    request.deletes = action_is(request.action, ACTION_DELETES);
    request.blind = action_is(request.action, ACTION_BLIND);
    pass(1);
    return history_begin_write(bench.history, &request, &(struct id_set){0}, now());
}

static uint32_t ask(enum client_action action, int64_t amount, uint64_t ttl) {
    return ask_for((struct write_request){.action = action, .amount = amount, .ttl = ttl});
}

static void fail_as(uint32_t id, enum write_outcome outcome) {
    pass(1);
    history_end_write(bench.history, id, outcome, now());
}

static void answer(uint32_t id, struct write_answer answer) {
    pass(1);
    history_answer_write(bench.history, id, &answer, now());
}

static void answer_sum(uint32_t id, int64_t sum) {
    answer(id, (struct write_answer){.tells = true, .shown = shown_of_number(bench.history, sum)});
}

static void store_everywhere(struct sibling sibling) {
    bench.object.sibling_count = 1;
    bench.object.siblings[0] = sibling;
    bench.object.siblings[0].dot = (struct dot){.actor = 1, .counter = 1};
    for (uint32_t node = 0; node < NODES; node++) {
        struct stored stored = {.node = node, .target = AS_DATA, .sequence = 1};
        (void)ledger_store(bench.history->ledger, &stored, &bench.object, now());
        generations_store(bench.history, bench.history->ledger, &stored, &bench.object, now());
    }
}

/* One actor's share, as of its `step`th update. */
static void store_counter(uint64_t step, int64_t sum, uint64_t deadline) {
    struct body body = {
        .type = BODY_COUNTER, .deadline_at = {deadline != 0 ? step : 0}, .deadline = deadline};
    struct body_share share = {.actor = 1, .at = {step}, .sum = (uint64_t)sum};
    store_everywhere((struct sibling){.body = body_with_share(&body, share, &bench.arena)});
}

static void store_value(uint32_t id, uint64_t deadline) {
    struct buffer value = {0};
    written_value_encode(id, 0, WRITTEN_VALUE_MIN, &value);
    store_everywhere((struct sibling){.value = buffer_bytes(&value),
                                      .expires_at_milliseconds = deadline,
                                      .flags = SIBLING_BLIND});
    buffer_deinit(&value);
}

static void increment(uint64_t step, int64_t amount, int64_t sum) {
    uint32_t id = ask(ACTION_INCR, amount, 0);
    store_counter(step, sum, 0);
    answer_sum(id, sum);
}

static void get(struct shown shown) {
    struct read_record read;
    pass(1);
    history_begin_read(bench.history, &read, &(struct read_request){.one_winner = true}, now());
    if (shown.exists)
        oracle_check_shown(bench.history, &read, &shown, now());
    oracle_model_read(bench.history, &read, &shown, now());
}

static void finish(void) {
    oracle_check_updates(bench.history, bench.history->ledger, 0, now());
}

/* --- effects ---------------------------------------------------------------------------------- */

static void an_increment_in_doubt_may_count_once_and_late(void **state) {
    (void)state;
    fail_as(ask(ACTION_INCR, 5, 0), WRITE_IN_DOUBT);
    fail_as(ask(ACTION_INCR, 7, 0), WRITE_IN_DOUBT);
    increment(1, 1, 1);
    store_counter(2, 6, 0);
    finish();
    assert_oracle_silent(&bench.recorded);
    store_counter(3, 11, 0);
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

static void a_refused_increment_has_no_effect(void **state) {
    (void)state;
    uint32_t id = ask(ACTION_INCR, 5, 0);
    store_counter(1, 5, 0);
    fail_as(id, WRITE_NOT_WRITTEN);
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

static void an_acknowledged_increment_lasts(void **state) {
    (void)state;
    increment(1, 1, 1);
    increment(2, 1, 2);
    finish();
    assert_oracle_silent(&bench.recorded);
    store_counter(1, 1, 0);
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

/* The share of one window, beside this base. */
static void store_window(uint64_t at, int64_t sum, struct body_base base) {
    struct body body = {.type = BODY_COUNTER, .has_windows = true, .base = base};
    struct body_share share = {.actor = 1, .at = {at}, .sum = (uint64_t)sum, .until = {at}};
    store_everywhere((struct sibling){.body = body_with_share(&body, share, &bench.arena)});
}

static void increment_window(uint64_t at, int64_t amount, struct body_base base) {
    uint32_t id = ask(ACTION_INCR, amount, 0);
    store_window(at, amount, base);
    answer_sum(id, (int64_t)base.sum + amount);
}

static void a_base_is_the_sum_of_the_shares_that_it_covers(void **state) {
    (void)state;
    increment_window(1, 5, (struct body_base){0});
    increment_window(2, 7, (struct body_base){{1}, 5});
    finish();
    assert_oracle_silent(&bench.recorded);
    increment_window(3, 1, (struct body_base){{2}, 13});
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

static void an_increment_that_a_base_covers_and_lacks_is_lost(void **state) {
    (void)state;
    increment_window(1, 5, (struct body_base){0});
    increment_window(2, 7, (struct body_base){{1}, 5});
    store_window(1, 5, (struct body_base){0});
    fail_as(ask(ACTION_INCR, 8, 0), WRITE_IN_DOUBT);
    store_window(3, 8, (struct body_base){{2}, 5});
    assert_oracle_silent(&bench.recorded);
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

static void half_a_transaction_is_noticed(void **state) {
    (void)state;
    uint32_t id = ask(ACTION_MULTI, 5, 100);
    store_counter(1, 5, EPOCH + bench.now + 100);
    answer_sum(id, 5);
    finish();
    assert_oracle_silent(&bench.recorded);
    fail_as(ask(ACTION_MULTI, 6, 100), WRITE_IN_DOUBT);
    struct body body = body_of(bench.object.siblings[0].body);
    struct body_share share = {.actor = 1, .at = {2}, .sum = 11};
    store_everywhere((struct sibling){.body = body_with_share(&body, share, &bench.arena)});
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_UPDATES);
}

static void answer_delete(uint32_t id, bool has_found) {
    bench.history->writes[id].has_found = has_found;
    answer(id, (struct write_answer){0});
}

static void race_deletes(bool first_finds, bool second_finds) {
    increment(1, 1, 1);
    pass(10);
    uint32_t first = ask(ACTION_REMOVE, 0, 0);
    uint32_t second = ask_for((struct write_request){.action = ACTION_REMOVE, .client = 1});
    answer_delete(first, first_finds);
    answer_delete(second, second_finds);
}

static void one_of_two_deletes_counts_the_value(void **state) {
    (void)state;
    race_deletes(false, true);
    assert_oracle_silent(&bench.recorded);
}

static void two_deletes_do_not_both_count_one_value(void **state) {
    (void)state;
    race_deletes(true, true);
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void two_deletes_do_not_both_miss_a_value(void **state) {
    (void)state;
    race_deletes(false, false);
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void a_deleted_counter_stays_away(void **state) {
    (void)state;
    increment(1, 1, 1);
    pass(10);
    answer_delete(ask(ACTION_REMOVE, 0, 0), true);
    finish();
    assert_oracle_speaks(&bench.recorded, ORACLE_WRITE_ORDER);
}

static void a_counter_that_has_become_a_hidden_tombstone_is_gone(void **state) {
    (void)state;
    increment(1, 1, 1);
    pass(10);
    uint32_t id = ask(ACTION_REMOVE, 0, 0);
    store_everywhere((struct sibling){.flags = SIBLING_TOMBSTONE | SIBLING_OVERTAKEN});
    answer_delete(id, true);
    finish();
    assert_oracle_silent(&bench.recorded);
}

/* --- deadlines -------------------------------------------------------------------------------- */

static void a_value_has_the_deadline_that_was_asked_for(void **state) {
    (void)state;
    uint32_t id = ask(ACTION_SET, 0, 100);
    store_value(id, EPOCH + bench.now + 101);
    assert_oracle_speaks(&bench.recorded, ORACLE_DEADLINES);
}

static uint32_t ask_until(enum client_action action, uint64_t deadline) {
    return ask_for((struct write_request){
        .action = action, .ttl = 1, .ttl_form = TTL_PXAT, .deadline = deadline});
}

static void set_until(uint64_t deadline) {
    uint32_t id = ask_until(ACTION_SET, deadline);
    store_value(id, deadline);
    answer(id, (struct write_answer){0});
}

static void tell_ttl(enum ttl_form form, int64_t told) {
    struct read_record read;
    pass(1);
    history_begin_read(bench.history, &read,
                       &(struct read_request){.asks_ttl = true, .ttl_form = form}, now());
    history_end_ttl_read(bench.history, &read, told, now());
}

static void a_time_of_day_is_stored_as_it_was_sent(void **state) {
    (void)state;
    store_value(ask_until(ACTION_SET, EPOCH + 9000), EPOCH + 9001);
    assert_oracle_speaks(&bench.recorded, ORACLE_DEADLINES);
}

static void a_time_of_day_deletes_only_when_it_has_passed(void **state) {
    (void)state;
    set_until(EPOCH + 9000);
    answer(ask_until(ACTION_EXPIRE, EPOCH + 8000), (struct write_answer){0});
    recorded_finish(&bench.recorded, 0, NULL, 0);
    assert_oracle_speaks(&bench.recorded, ORACLE_LOST_WRITES);
    bench.history->verdict.failed = false;
    answer(ask_until(ACTION_EXPIRE, EPOCH + 1000), (struct write_answer){0});
    bench.history->ledger->keys[0].buried_at = now().nanoseconds;
    recorded_finish(&bench.recorded, 0, NULL, 0);
    assert_oracle_silent(&bench.recorded);
}

static void keepttl_invents_no_deadline(void **state) {
    (void)state;
    store_value(ask(ACTION_KEEPTTL, 0, 0), EPOCH + 9000);
    assert_oracle_speaks(&bench.recorded, ORACLE_DEADLINES);
}

static void keepttl_drops_no_deadline(void **state) {
    (void)state;
    set_until(EPOCH + 9000);
    answer(ask(ACTION_KEEPTTL, 0, 0), (struct write_answer){0});
    tell_ttl(TTL_PXAT, EPOCH + 9000);
    assert_oracle_silent(&bench.recorded);
    tell_ttl(TTL_PXAT, -1);
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void a_told_time_fits_a_deadline_also_after_a_write_in_doubt(void **state) {
    (void)state;
    set_until(EPOCH + 9600);
    fail_as(ask(ACTION_SET, 0, 0), WRITE_IN_DOUBT);
    tell_ttl(TTL_EXAT, EPOCH / 1000 + 10);
    tell_ttl(TTL_EX, 8);
    assert_oracle_silent(&bench.recorded);
    tell_ttl(TTL_EX, 7);
    assert_oracle_speaks(&bench.recorded, ORACLE_DEADLINES);
}

static void expire_obeys_its_condition(void **state) {
    (void)state;
    struct write_request shorter = {.action = ACTION_EXPIRE, .ttl = 100, .expire_if = EXPIRE_GT};
    set_until(EPOCH + 9000);
    answer(ask_for(shorter), (struct write_answer){.is_declined = true});
    assert_oracle_silent(&bench.recorded);
    answer(ask_for(shorter), (struct write_answer){0});
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void a_merge_keeps_the_deadline_of_the_updates_that_it_keeps(void **state) {
    (void)state;
    store_counter(1, 5, EPOCH + 9000);
    assert_oracle_silent(&bench.recorded);
    store_counter(1, 5, 0);
    assert_oracle_speaks(&bench.recorded, ORACLE_DEADLINES);
}

static void a_value_shows_until_its_deadline(void **state) {
    (void)state;
    uint32_t id = ask(ACTION_SET, 0, 100);
    store_value(id, EPOCH + bench.now + 100);
    answer(id, (struct write_answer){0});
    pass(98);
    get((struct shown){.exists = true, .write = id});
    assert_oracle_silent(&bench.recorded);
    get((struct shown){.exists = true, .write = id});
    assert_oracle_speaks(&bench.recorded, ORACLE_EXPIRY);
}

static void a_value_may_be_gone_only_when_it_has_expired(void **state) {
    (void)state;
    uint32_t id = ask(ACTION_SET, 0, 100);
    store_value(id, EPOCH + bench.now + 100);
    answer(id, (struct write_answer){0});
    pass(50);
    recorded_finish(&bench.recorded, 0, NULL, 0);
    assert_oracle_speaks(&bench.recorded, ORACLE_LOST_WRITES);
    bench.history->verdict.failed = false;
    pass(50);
    recorded_finish(&bench.recorded, 0, NULL, 0);
    assert_oracle_silent(&bench.recorded);
}

static void an_expired_value_uncovers_no_older_one(void **state) {
    (void)state;
    uint32_t older = recorded_put(&bench.recorded, 0, 0, NULL, 0, 10, 20);
    history_note_expired(bench.history, recorded_put(&bench.recorded, 0, 0, &older, 1, 30, 40), 0);
    recorded_finish(&bench.recorded, 0, &older, 1);
    assert_oracle_speaks(&bench.recorded, ORACLE_RESURRECTED_DELETES);
}

/* --- replies ---------------------------------------------------------------------------------- */

static void overlapping_increments_add_up_in_the_model(void **state) {
    (void)state;
    uint32_t first = ask(ACTION_INCR, 5, 0), second = ask(ACTION_INCR, 7, 0);
    store_counter(1, 12, 0);
    answer_sum(first, 12);
    answer_sum(second, 7);
    get(shown_of_number(bench.history, 12));
    assert_oracle_silent(&bench.recorded);
    get(shown_of_number(bench.history, 7));
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void a_write_below_the_floor_is_excused_only_until_the_next_set(void **state) {
    (void)state;
    pass(10);
    bench.history->keys[0].below_floor_at = now().nanoseconds;
    get((struct shown){0});
    assert_int_equal(bench.history->figures[FIGURE_REPLIES_MODELLED], 0);
    uint32_t id = ask(ACTION_SET, 0, 0);
    store_value(id, 0);
    fail_as(id, WRITE_ACKNOWLEDGED);
    get((struct shown){0});
    assert_oracle_speaks(&bench.recorded, ORACLE_REDIS_MODEL);
}

static void two_increments_do_not_meet_one_value(void **state) {
    (void)state;
    uint32_t first = ask(ACTION_INCR, 5, 0), second = ask(ACTION_INCR, 7, 0);
    answer_sum(first, 5);
    answer_sum(second, 7);
    assert_oracle_speaks(&bench.recorded, ORACLE_SERIAL_UPDATES);
}

static void two_clients_win_nx_only_after_a_fault(void **state) {
    (void)state;
    uint32_t ids[] = {ask(ACTION_SETNX, 0, 0), ask(ACTION_SETNX, 0, 0), ask(ACTION_SETNX, 0, 0)};
    struct spell *link = &uptime_link(bench.history->truth.uptime, N1, N2)->spell;
    link->condition = CONDITION_ABSENT;
    answer(ids[0], (struct write_answer){0});
    answer(ids[1], (struct write_answer){0});
    assert_oracle_silent(&bench.recorded);
    link->condition = CONDITION_WELL;
    answer(ids[2], (struct write_answer){0});
    assert_oracle_speaks(&bench.recorded, ORACLE_SERIAL_UPDATES);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(an_increment_in_doubt_may_count_once_and_late),
        TEST(a_refused_increment_has_no_effect),
        TEST(an_acknowledged_increment_lasts),
        TEST(a_base_is_the_sum_of_the_shares_that_it_covers),
        TEST(an_increment_that_a_base_covers_and_lacks_is_lost),
        TEST(half_a_transaction_is_noticed),
        TEST(one_of_two_deletes_counts_the_value),
        TEST(two_deletes_do_not_both_count_one_value),
        TEST(two_deletes_do_not_both_miss_a_value),
        TEST(a_deleted_counter_stays_away),
        TEST(a_counter_that_has_become_a_hidden_tombstone_is_gone),
        TEST(a_value_has_the_deadline_that_was_asked_for),
        TEST(a_time_of_day_is_stored_as_it_was_sent),
        TEST(a_time_of_day_deletes_only_when_it_has_passed),
        TEST(keepttl_invents_no_deadline),
        TEST(keepttl_drops_no_deadline),
        TEST(a_told_time_fits_a_deadline_also_after_a_write_in_doubt),
        TEST(expire_obeys_its_condition),
        TEST(a_merge_keeps_the_deadline_of_the_updates_that_it_keeps),
        TEST(a_value_shows_until_its_deadline),
        TEST(a_value_may_be_gone_only_when_it_has_expired),
        TEST(an_expired_value_uncovers_no_older_one),
        TEST(overlapping_increments_add_up_in_the_model),
        TEST(a_write_below_the_floor_is_excused_only_until_the_next_set),
        TEST(two_increments_do_not_meet_one_value),
        TEST(two_clients_win_nx_only_after_a_fault),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
