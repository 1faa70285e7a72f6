/* Bulk work goes as fast as the clients' latency allows. */
#include "engine/node/core/bulk_rate.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MIB = 1 << 20, PIECE = 32 << 10, TICKS_PER_SECOND = 1000 };

/* Requests and timers are late while the work goes faster than the machine can bear. */
struct machine {
    struct bulk_rate rate;
    struct instant now;
    uint64_t bears_mib;
    uint64_t usual_microseconds; /* 0: no client asks this node */
    bool has_late_timers, has_noise, rests;
    bool is_trickle; /* five requests a second, one of which is slow by chance */
};

struct outcome {
    uint64_t mib_per_second, late_percent;
};

static struct outcome run_for(struct machine *machine, uint64_t seconds) {
    struct bulk_rate *rate = &machine->rate;
    uint64_t bytes = 0, late = 0;
    for (uint64_t tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
        machine->now = instant_after(machine->now, duration_of_milliseconds(1));
        bool is_late = bulk_rate_now(rate) > machine->bears_mib * MIB;
        late += is_late;
        uint64_t took = machine->usual_microseconds * (is_late ? 3 : 1);
        took *= machine->has_noise && tick / 100 % 3 != 0 ? 5 : 1;
        took *= machine->is_trickle && tick % 1000 == 400 ? 3 : 1;
        if (took > 0 && (!machine->is_trickle || tick % 200 == 0))
            bulk_rate_note_request(rate, duration_of_microseconds(took), machine->now);
        bulk_rate_note_timer(rate,
                             duration_of_milliseconds(is_late && machine->has_late_timers ? 2 : 0),
                             machine->now);
        for (; !machine->rests && instant_reached(machine->now, rate->due[BULK_REPAIR]);
             bytes += PIECE)
            bulk_rate_note_work(rate, BULK_REPAIR, PIECE, machine->now);
    }
    return (struct outcome){bytes / seconds / MIB, late * 100 / (seconds * TICKS_PER_SECOND)};
}

static void the_rate_settles_below_what_the_machine_bears(void **state) {
    (void)state;
    for (uint64_t bears = 40; bears <= 1000; bears *= 5) {
        for (uint64_t usual = 500; usual <= 50000; usual *= 10) {
            struct machine machine = {.bears_mib = bears, .usual_microseconds = usual};
            struct outcome outcome = run_for(&machine, 60);
            assert_in_range(outcome.mib_per_second, bears * 7 / 10, bears);
            assert_in_range(outcome.late_percent, 1, 33);
        }
    }
}

static void a_node_without_clients_goes_by_its_timers(void **state) {
    (void)state;
    struct machine machine = {.bears_mib = 200, .has_late_timers = true};
    assert_in_range(run_for(&machine, 60).mib_per_second, 140, 200);
}

static void a_machine_that_bears_nothing_keeps_the_least_rate(void **state) {
    (void)state;
    struct machine machine = {.has_late_timers = true};
    assert_int_equal(run_for(&machine, 60).mib_per_second, BULK_RATE_MIN / MIB);
}

/* Any stream makes the tail five times as long, except in every third round. */
static void the_rate_does_not_yield_for_a_tail_that_the_least_rate_causes_too(void **state) {
    (void)state;
    struct machine machine = {.bears_mib = 100, .usual_microseconds = 500, .rests = true};
    (void)run_for(&machine, 2);
    machine.rests = false;
    machine.has_noise = true;
    (void)run_for(&machine, 6);
    assert_in_range(run_for(&machine, 10).mib_per_second, 60, 120);
}

static void a_rate_that_is_not_used_is_not_kept(void **state) {
    (void)state;
    struct machine machine = {.bears_mib = 500, .usual_microseconds = 500};
    (void)run_for(&machine, 10);
    assert_true(bulk_rate_now(&machine.rate) > 300 * (uint64_t)MIB);
    machine.rests = true;
    (void)run_for(&machine, 1);
    assert_int_equal(bulk_rate_now(&machine.rate), BULK_RATE_MIN);
}

static void the_latency_of_a_fault_stops_being_the_usual_one(void **state) {
    (void)state;
    struct machine machine = {.bears_mib = 100, .usual_microseconds = 500000};
    (void)run_for(&machine, 2);
    machine.usual_microseconds = 500;
    (void)run_for(&machine, 32);
    assert_in_range(run_for(&machine, 20).mib_per_second, 70, 100);
}

static void a_trickle_of_requests_leaves_work_its_speed_unless_it_suffers(void **state) {
    (void)state;
    struct machine machine = {
        .bears_mib = 400, .usual_microseconds = 500, .is_trickle = true, .rests = true};
    (void)run_for(&machine, 5);
    machine.rests = false;
    assert_in_range(run_for(&machine, 1).mib_per_second, 200, 4000);
    assert_in_range(run_for(&machine, 20).mib_per_second, 280, 1000);
}

static void the_rate_returns_soon_after_the_usual_tail_is_measured(void **state) {
    (void)state;
    struct machine machine = {.bears_mib = 1000, .usual_microseconds = 500};
    (void)run_for(&machine, 32);
    assert_int_equal(bulk_rate_now(&machine.rate), BULK_RATE_MIN);
    (void)run_for(&machine, 2);
    assert_in_range(run_for(&machine, 1).mib_per_second, 700, 1000);
}

static void one_kind_of_work_does_not_delay_another(void **state) {
    (void)state;
    struct bulk_rate rate = {0};
    struct instant now = {1000000000};
    bulk_rate_note_work(&rate, BULK_BACKUP, BULK_RATE_MIN, now);
    assert_true(instant_before(now, rate.due[BULK_BACKUP]));
    assert_true(instant_reached(now, rate.due[BULK_REPAIR]));
}

static void the_brake_holds_work_back_for_only_seconds_at_once(void **state) {
    (void)state;
    struct instant now = {1000000000};
    struct bulk_rate rate = {.brakes[BULK_REPAIR] = {.limit = STREAM_BRAKE_LEAST, .began = now}};
    bulk_rate_note_work(&rate, BULK_REPAIR, (uint64_t)8 * MIB, now);
    for (uint32_t i = 0; i < 100; i++)
        bulk_rate_note_work(&rate, BULK_REPAIR, PIECE, now);
    assert_in_range(duration_between(now, rate.due[BULK_REPAIR]).nanoseconds,
                    duration_of_seconds(4).nanoseconds, duration_of_seconds(5).nanoseconds);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_rate_settles_below_what_the_machine_bears),
        cmocka_unit_test(a_node_without_clients_goes_by_its_timers),
        cmocka_unit_test(a_machine_that_bears_nothing_keeps_the_least_rate),
        cmocka_unit_test(the_rate_does_not_yield_for_a_tail_that_the_least_rate_causes_too),
        cmocka_unit_test(a_rate_that_is_not_used_is_not_kept),
        cmocka_unit_test(the_latency_of_a_fault_stops_being_the_usual_one),
        cmocka_unit_test(a_trickle_of_requests_leaves_work_its_speed_unless_it_suffers),
        cmocka_unit_test(the_rate_returns_soon_after_the_usual_tail_is_measured),
        cmocka_unit_test(one_kind_of_work_does_not_delay_another),
        cmocka_unit_test(the_brake_holds_work_back_for_only_seconds_at_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
