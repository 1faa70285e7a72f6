/* A run that would go on for ever ends as a failure that says so, and at the same event on every
 * machine: the number of happenings in the world bounds it, not the time on a clock.
 *
 * The bound follows from the scenario and from what was done so far. A cluster of five nodes under
 * a hundred operations a second makes some hundred happenings for each host and virtual second, and
 * less than a hundred for each operation. Hundreds of nodes make millions as they first meet. */
#include "harness/run/watch/watchers.h"

#include <stdio.h>

enum {
    HAPPENINGS_AT_LEAST = 1000000,
    HAPPENINGS_PER_PAIR = 50,
    HAPPENINGS_PER_HOST_SECOND = 5000,
    HAPPENINGS_PER_OPERATION = 1000,
    HAPPENINGS_PER_SEGMENT = 20,
};

/* Into how many segments the largest value of the load may be cut on its way: each of them is a
 * happening. */
static uint64_t segments_of_value(const struct scenario *scenario) {
    uint64_t segment = scenario->world.link.segment_bytes_max, most = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        uint64_t high = scenario->groups[i].value_size.high;
        most = high > most ? high : most;
    }
    return segment == 0 ? 1 : 1 + 2 * most / segment;
}

static uint64_t happenings_until(const struct run *run, struct instant until) {
    uint64_t seconds = until.nanoseconds / 1000000000 + 1;
    uint64_t operations = run->history->figures[FIGURE_OPERATIONS] + 1;
    uint64_t nodes = run->scenario->cluster.node_count;
    uint64_t handshakes = nodes > SCENARIO_NODES_FEW ? nodes * nodes * HAPPENINGS_PER_PAIR : 0;
    uint64_t turns = run->programs == NULL ? 0 : programs_turns(run->programs);
    return HAPPENINGS_AT_LEAST + handshakes + turns * HAPPENINGS_PER_SEGMENT +
           seconds * world_host_count(run->world) * HAPPENINGS_PER_HOST_SECOND +
           operations * (HAPPENINGS_PER_OPERATION +
                         HAPPENINGS_PER_SEGMENT * segments_of_value(run->scenario));
}

void run_on(struct run *run, struct instant until) {
    if (run->setup.reached != NULL)
        *run->setup.reached = world_now(run->world).nanoseconds;
    if (run->setup.real != NULL) {
        run->setup.real->pass_time(run->setup.real->context, until);
        return;
    }
    run_read_hit_disks(run);
    uint64_t allowed = happenings_until(run, until);
    uint64_t left = allowed > run->happenings ? allowed - run->happenings : 0, before = left;
    bool whole = world_run_within(run->world, until, &left);
    run->happenings += before - left;
#define AFTER_TIME(begin, after_step, after_time, finish) after_time(run);
    WATCHERS(AFTER_TIME)
    if (!whole)
        history_fail(run->history, VIOLATION(ORACLE_PROGRESS, world_now(run->world)),
                     "the run makes no progress: %llu things have happened by %.6f s, for %llu "
                     "operations of clients",
                     (unsigned long long)run->happenings,
                     (double)world_now(run->world).nanoseconds / 1e9,
                     (unsigned long long)run->history->figures[FIGURE_OPERATIONS]);
}
