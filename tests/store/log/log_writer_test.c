/* What the log takes for the time that a sync needs, whatever it covers. */
#include "engine/store/log/log_writer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { FAST = 1, SLOW = 100 }; /* milliseconds */

struct bench {
    struct tickets tickets;
    struct effects effects;
    struct log_writer log;
    struct instant now;
    uint64_t next_file, next_ticket;
};

/* The operations that are due all end after this time. */
static void pump_for(struct bench *bench, uint64_t milliseconds) {
    log_writer_pump(&bench->log, bench->now, &bench->next_file, &bench->effects);
    bench->now = instant_after(bench->now, duration_of_milliseconds(milliseconds));
    while (bench->next_ticket < bench->tickets.next) {
        const struct disk_wait *wait = tickets_take(&bench->tickets, bench->next_ticket++);
        assert_int_equal(log_writer_on_done(&bench->log, wait, DISK_OK, bench->now), LOG_GOES_ON);
    }
}

static void commit(struct bench *bench, uint32_t count, uint64_t write_takes, uint64_t sync_takes) {
    uint64_t last = 0;
    for (uint32_t i = 0; i < count; i++)
        last = log_writer_append_removal(&bench->log, &(struct log_removal){0});
    pump_for(bench, write_takes);
    pump_for(bench, sync_takes);
    assert_int_equal(bench->log.durable, last);
}

/* After a fast sync, three slow ones cover more and more. */
static uint64_t sync_time_after(uint64_t wait_per_round) {
    struct bench bench = {.next_file = 1, .next_ticket = 1};
    const struct store_config config = {.sync = STORE_SYNC_ALWAYS, .log_segment_bytes = 1 << 20};
    tickets_init(&bench.tickets, bench.next_ticket);
    log_writer_init(&bench.log, &config, &bench.tickets, NULL, NULL);
    log_writer_begin(&bench.log, 0);
    commit(&bench, 1, 0, FAST);
    for (uint32_t round = 1; round <= 3; round++)
        commit(&bench, 100 * round, wait_per_round * round, SLOW);
    uint64_t nanoseconds = bench.log.sync_timing.least.nanoseconds;
    log_writer_deinit(&bench.log);
    tickets_deinit(&bench.tickets);
    effects_deinit(&bench.effects);
    return nanoseconds;
}

static void syncs_that_take_as_long_for_more_bytes_are_slow(void **state) {
    (void)state;
    assert_int_equal(sync_time_after(0), duration_of_milliseconds(SLOW).nanoseconds);
}

static void a_full_cache_that_holds_up_the_writes_makes_no_sync_slow(void **state) {
    (void)state;
    assert_int_equal(sync_time_after(SLOW), duration_of_milliseconds(FAST).nanoseconds);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(syncs_that_take_as_long_for_more_bytes_are_slow),
        cmocka_unit_test(a_full_cache_that_holds_up_the_writes_makes_no_sync_slow),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
