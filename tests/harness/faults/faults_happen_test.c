/* A fault that does not take place proves nothing, and no oracle notices that. So each kind is
 * tried here alone, and the events of the hosts show whether it happened:
 *
 *     0 s ........ 4 s ........ 5 s ........ 7 s ........ 10 s ........ 13 s
 *        before     | begins      during      | is undone      after      |
 */
#include "harness/faults/schedule.h"
#include "tests/harness/support/witness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { N1, N2, N3, MILLISECOND = 1000000 };

struct story {
    struct seen before, beginning, during, end, after;
};

struct fault_case {
    enum fault_kind kind;
    const char *faults;
    void (*check)(const struct story *story);
};

/* --- what must be seen ------------------------------------------------------------------------ */

static void assert_whole(const struct seen *seen) {
    for (uint32_t i = 0; i < WITNESS_NODES; i++) {
        assert_true(seen->hosts[i].events > 0);
        for (uint32_t j = 0; j < WITNESS_NODES; j++)
            assert_true(i == j || seen->bytes[i][j] > 0);
    }
}

static void check_cut_off(const struct story *story) {
    assert_int_equal(story->during.bytes[N1][N2] + story->during.bytes[N1][N3], 0);
    assert_int_equal(story->during.bytes[N2][N1] + story->during.bytes[N3][N1], 0);
    assert_true(story->during.bytes[N2][N3] > 0 && story->during.hosts[N1].events > 0);
}

static void check_one_way(const struct story *story) {
    assert_int_equal(story->during.bytes[N1][N2] + story->during.bytes[N1][N3], 0);
    assert_true(story->during.bytes[N2][N1] > 0);
}

static void check_connections_cut(const struct story *story) {
    assert_int_equal(story->before.closed[N1][N2] + story->before.closed[N2][N1], 0);
    assert_true(story->beginning.closed[N1][N2] > 0 && story->beginning.closed[N2][N1] > 0);
    assert_int_equal(story->beginning.closed[N1][N3] + story->beginning.closed[N3][N1], 0);
}

static void check_down(const struct story *story) {
    assert_int_equal(story->during.hosts[N1].events, 0);
    assert_true(story->during.hosts[N2].events > 0);
    assert_int_equal(story->end.hosts[N1].starts, 1);
}

static void check_killed(const struct story *story) {
    check_down(story);
    assert_int_equal(story->beginning.hosts[N1].stops + story->beginning.hosts[N1].halts, 0);
    assert_true(story->beginning.closed[N2][N1] > 0);
    assert_true(story->end.hosts[N1].files > 0 && story->end.hosts[N1].boot == 1);
}

static void check_powerless_after_its_end(const struct story *story) {
    check_down(story);
    assert_true(story->end.hosts[N1].boot > 1);
}

/* Nothing tells the others that its connections are gone. */
static void check_powerless(const struct story *story) {
    check_down(story);
    assert_int_equal(story->beginning.closed[N2][N1], 0);
    assert_true(story->end.hosts[N1].boot > 1);
}

static void check_stopped(const struct story *story) {
    check_down(story);
    assert_true(story->beginning.hosts[N1].stops == 1 && story->beginning.hosts[N1].halts == 1);
}

/* With other partitions than its data has, a node ends at once. */
static void check_reconfigured(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].stops, 1);
    assert_true(story->during.hosts[N1].halts > 0);
    assert_int_equal(story->during.hosts[N2].halts + story->after.hosts[N1].halts, 0);
}

static void check_paused(const struct story *story) {
    assert_int_equal(story->during.hosts[N1].events, 0);
    assert_int_equal(story->end.hosts[N1].starts, 0);
}

static void check_slowed(const struct story *story) {
    assert_true(story->before.hosts[N1].shortest_gap < 20 * MILLISECOND);
    assert_true(story->during.hosts[N1].shortest_gap >= 20 * MILLISECOND);
    assert_true(story->during.hosts[N2].shortest_gap < 20 * MILLISECOND);
    assert_true(story->after.hosts[N1].shortest_gap < 20 * MILLISECOND);
}

static void check_wiped(const struct story *story) {
    check_down(story);
    assert_int_equal(story->end.hosts[N1].files, 0);
}

static void check_slow_disk(const struct story *story) {
    assert_true(story->before.hosts[N1].quickest_write < MILLISECOND);
    assert_true(story->during.hosts[N1].quickest_write >= 100 * MILLISECOND);
    assert_true(story->during.hosts[N2].quickest_write < MILLISECOND);
    assert_true(story->after.hosts[N1].quickest_write < MILLISECOND);
}

static void check_failing_disk(const struct story *story) {
    assert_true(story->during.hosts[N1].disk_failed > 0);
    assert_int_equal(story->before.hosts[N1].disk_failed + story->during.hosts[N2].disk_failed, 0);
    assert_int_equal(story->after.hosts[N1].disk_failed, 0);
}

static void check_full_disk(const struct story *story) {
    assert_true(story->during.hosts[N1].disk_full > 0);
    assert_int_equal(story->before.hosts[N1].disk_full + story->during.hosts[N2].disk_full, 0);
    assert_int_equal(story->after.hosts[N1].disk_full, 0);
}

/* Started twice: with the disk that was copied, and later with the copy. */
static void check_rolled_back(const struct story *story) {
    assert_true(story->during.hosts[N1].files > 0);
    assert_int_equal(story->during.hosts[N1].files_hash, story->end.hosts[N1].files_hash);
}

/* The same, but with the disk that it had written to meanwhile. */
static void check_snapshot_alone(const struct story *story) {
    assert_true(story->during.hosts[N1].files > 0);
    assert_int_not_equal(story->during.hosts[N1].files_hash, story->end.hosts[N1].files_hash);
}

/* Neither takes the disk of the other for its own. */
static void check_swapped(const struct story *story) {
    assert_true(story->during.hosts[N1].halts > 0 && story->during.hosts[N2].halts > 0);
    assert_int_equal(story->during.hosts[N3].halts, 0);
}

static void check_rotten(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].damages, 0);
    assert_true(story->end.hosts[N1].damages > 0);
}

/* No read of that place ever succeeds, and the others do. */
static void check_worn(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].disk_failed, 0);
    assert_true(story->end.hosts[N1].disk_failed + story->beginning.hosts[N1].disk_failed > 0);
    assert_int_equal(story->end.hosts[N2].disk_failed, 0);
}

static void check_stepped(const struct story *story) {
    int64_t moved = story->during.hosts[N1].wall_ahead - story->before.hosts[N1].wall_ahead;
    assert_in_range(moved, 1499, 1501);
    assert_in_range(story->during.hosts[N2].wall_ahead - story->before.hosts[N2].wall_ahead + 1, 0,
                    2);
}

static void check_stepped_back(const struct story *story) {
    int64_t moved = story->during.hosts[N1].wall_ahead - story->before.hosts[N1].wall_ahead;
    assert_in_range(-moved, 1499, 1501);
}

static uint64_t speed_permille(const struct host_seen *seen) {
    return (seen->monotonic_passed * 1000 + seen->passed / 2) / seen->passed;
}

static void check_drifting(const struct story *story) {
    assert_int_equal(speed_permille(&story->before.hosts[N1]), 1000);
    assert_int_equal(speed_permille(&story->during.hosts[N1]), 1100);
    assert_int_equal(speed_permille(&story->during.hosts[N2]), 1000);
    assert_int_equal(speed_permille(&story->after.hosts[N1]), 1000);
}

static void check_frozen(const struct story *story) {
    assert_int_equal(story->during.hosts[N1].wall_passed, 0);
    assert_true(story->during.hosts[N2].wall_passed > 1000);
    assert_true(story->after.hosts[N1].wall_passed > 1000);
}

/* Open and closed in turns. */
static void check_flapping(const struct story *story) {
    assert_true(story->before.silence[N1][N2] < 300u * MILLISECOND);
    assert_true(story->during.silence[N1][N2] >= 300u * MILLISECOND);
    assert_true(story->during.bytes[N1][N2] > 0);
    assert_true(story->during.silence[N1][N3] < 300u * MILLISECOND);
}

static void check_flapping_one_way(const struct story *story) {
    check_flapping(story);
    assert_true(story->during.silence[N2][N1] < 300u * MILLISECOND);
}

static uint64_t travel_time(const struct seen *seen, uint32_t from, uint32_t to) {
    return seen->travelled[from][to] / seen->bytes[from][to];
}

static void check_far(const struct story *story) {
    assert_true(travel_time(&story->before, N1, N2) < MILLISECOND);
    assert_true(travel_time(&story->during, N1, N2) >= 45 * MILLISECOND);
    assert_true(travel_time(&story->during, N1, N3) < MILLISECOND);
}

static void check_far_one_way(const struct story *story) {
    check_far(story);
    assert_true(travel_time(&story->during, N2, N1) < MILLISECOND);
}

/* A node that gets bytes which were changed on the way gives the connection up. */
static void check_flipping(const struct story *story) {
    assert_int_equal(story->before.closed[N1][N2] + story->before.closed[N2][N1], 0);
    assert_true(story->during.closed[N1][N2] + story->during.closed[N2][N1] > 0);
    assert_int_equal(story->during.closed[N2][N3] + story->during.closed[N3][N2], 0);
}

static void check_losing(const struct story *story) {
    uint64_t left = story->beginning.bytes[N1][N2] + story->during.bytes[N1][N2];
    assert_true(2 * left < story->before.bytes[N1][N2]);
    assert_true(story->during.bytes[N1][N3] > 0);
}

static void check_stalling(const struct story *story) {
    assert_true(story->before.silence[N1][N2] < 300u * MILLISECOND);
    assert_true(story->during.silence[N1][N2] >= 300u * MILLISECOND);
    assert_true(story->during.silence[N1][N3] < 300u * MILLISECOND);
}

static void check_slow_spells(const struct story *story) {
    assert_true(story->during.hosts[N1].quickest_write >= 5 * MILLISECOND);
}

/* No program hears what a disk does by itself: `disk_accidents_test` proves that the bytes are
 * gone. */
static void check_accidents(const struct story *story, enum disk_accident_kind kind) {
    assert_int_equal(story->before.hosts[N1].accidents[kind], 0);
    assert_true(story->during.hosts[N1].accidents[kind] > 0);
    assert_int_equal(story->during.hosts[N2].accidents[kind], 0);
    assert_int_equal(story->after.hosts[N1].accidents[kind], 0);
}

static void check_losing_writes(const struct story *story) {
    check_accidents(story, ACCIDENT_LOST);
}

static void check_misdirecting(const struct story *story) {
    check_accidents(story, ACCIDENT_MISDIRECTED);
}

static void check_rotting(const struct story *story) {
    check_accidents(story, ACCIDENT_ROT);
}

/* All the time, and both ways. */
static void check_between_datacentres(const struct story *story) {
    const struct seen *phases[] = {&story->before, &story->during, &story->after};
    for (uint32_t i = 0; i < 3; i++) {
        assert_true(travel_time(phases[i], N1, N2) >= 19 * MILLISECOND);
        assert_true(travel_time(phases[i], N3, N1) >= 19 * MILLISECOND);
        assert_true(travel_time(phases[i], N2, N3) < MILLISECOND);
    }
}

static void check_one_way_between_datacentres(const struct story *story) {
    assert_true(travel_time(&story->before, N1, N2) >= 19 * MILLISECOND);
    assert_true(travel_time(&story->before, N2, N1) < MILLISECOND);
}

/* The others part with a member that says such things, and take it back when it tells the truth. */
static void check_lying(const struct story *story) {
    assert_int_equal(story->before.closed[N1][N2] + story->before.closed[N1][N3], 0);
    const struct seen *lying[] = {&story->beginning, &story->during};
    uint64_t closed = 0;
    for (uint32_t i = 0; i < 2; i++)
        closed += lying[i]->closed[N1][N2] + lying[i]->closed[N1][N3];
    assert_true(closed > 0);
    assert_int_equal(story->after.closed[N1][N2] + story->after.closed[N1][N3], 0);
}

static void check_random(const struct story *story) {
    uint64_t starts = 0;
    for (uint32_t i = 0; i < WITNESS_NODES; i++) {
        assert_int_equal(story->before.hosts[i].starts, 0);
        starts += story->during.hosts[i].starts;
    }
    assert_true(starts > 0);
}

/* --- the faults ------------------------------------------------------------------------------- */

static const struct fault_case CASES[] = {
    {FAULT_PARTITION, "{at: 4s, for: 3s, kind: partition, groups: [n1, rest]}", check_cut_off},
    {FAULT_PARTITION, "{at: 4s, for: 3s, kind: partition, one_way: true, groups: [n1, rest]}",
     check_one_way},
    {FAULT_HEAL, "{at: 4s, kind: partition, groups: [n1, rest]}, {at: 7s, kind: heal}",
     check_cut_off},
    {FAULT_CUT, "{at: 4s, kind: cut, from: n1, to: n2}", check_connections_cut},
    {FAULT_CRASH, "{at: 4s, for: 3s, kind: crash, nodes: n1}", check_killed},
    {FAULT_CRASH, "{at: 4s, for: 3s, kind: crash, nodes: n1, how: power}", check_powerless},
    {FAULT_CRASH,
     "{at: 4s, for: 3s, kind: crash, nodes: n1}, "
     "{at: 5s, for: 2s, kind: crash, nodes: n1, how: power}",
     check_powerless_after_its_end},
    {FAULT_RESTART, "{at: 4s, kind: crash, nodes: n1}, {at: 7s, kind: restart, nodes: n1}",
     check_killed},
    {FAULT_STOP, "{at: 4s, for: 3s, kind: stop, nodes: n1}", check_stopped},
    {FAULT_SETTINGS,
     "{at: 4s, kind: settings, nodes: n1, cluster: {partitions: 128}}, "
     "{at: 7s, kind: settings, nodes: n1, cluster: {partitions: 64}}",
     check_reconfigured},
    {FAULT_SETTINGS,
     "{at: 4s, for: 3s, kind: settings, nodes: n1, how: kill, cluster: {hedge_after: 9ms}}",
     check_killed},
    {FAULT_SETTINGS,
     "{at: 4s, for: 3s, kind: settings, nodes: n1, how: power, cluster: {hedge_after: 9ms}}",
     check_powerless},
    {FAULT_PAUSE, "{at: 4s, for: 3s, kind: pause, nodes: n1}", check_paused},
    {FAULT_RESUME, "{at: 4s, kind: pause, nodes: n1}, {at: 7s, kind: resume, nodes: n1}",
     check_paused},
    {FAULT_SLOW, "{at: 4s, for: 3s, kind: slow, nodes: n1, step_cost: {low: 20ms}}", check_slowed},
    {FAULT_DISK_WIPE, "{at: 4s, for: 3s, kind: disk_wipe, nodes: n1}", check_wiped},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {write_latency: {low: 100ms}}}",
     check_slow_disk},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {write_error: 1/1}}",
     check_failing_disk},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {capacity: 1KiB}}",
     check_full_disk},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {sync_error: 1/1}}",
     check_failing_disk},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {read_error: 1/1}}",
     check_failing_disk},
    {FAULT_DISK,
     "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {slow_factor: 1000, slow_every: {low: 1us}, "
     "slow_lasting: {low: 1s}}}",
     check_slow_spells},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {lost_write: 1/20}}",
     check_losing_writes},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {misdirected_write: 1/20}}",
     check_misdirecting},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {rot_every: {low: 100ms}}}",
     check_rotting},
    {FAULT_DISK_ROLLBACK,
     "{at: 4s, for: 1s, kind: disk_snapshot, nodes: n1}, "
     "{at: 8s, for: 1s, kind: disk_rollback, nodes: n1}",
     check_rolled_back},
    {FAULT_DISK_SNAPSHOT,
     "{at: 4s, for: 1s, kind: disk_snapshot, nodes: n1}, "
     "{at: 8s, for: 1s, kind: disk_snapshot, nodes: n1}",
     check_snapshot_alone},
    {FAULT_DISK_SWAP, "{at: 4s, for: 3s, kind: disk_swap, nodes: \"n1 n2\"}", check_swapped},
    {FAULT_BIT_ROT,
     "{at: 4s, kind: bit_rot, nodes: n1, files: table, bits: 200}, "
     "{at: 5s, for: 3s, kind: crash, nodes: n1}",
     check_rotten},
    {FAULT_BAD_SECTOR,
     "{at: 4s, kind: bad_sector, nodes: n1, files: log}, "
     "{at: 4s, kind: crash, nodes: n1, for: 500ms}",
     check_worn},
    {FAULT_CLOCK_STEP, "{at: 4s, kind: clock_step, nodes: n1, by: 1500ms}", check_stepped},
    {FAULT_CLOCK_STEP, "{at: 4s, kind: clock_step, nodes: n1, by: -1500ms}", check_stepped_back},
    {FAULT_CLOCK_DRIFT,
     "{at: 4s, for: 3s, kind: clock_drift, nodes: n1, drift_per_million: 100000}", check_drifting},
    {FAULT_CLOCK_FREEZE, "{at: 4s, for: 3s, kind: clock_freeze, nodes: n1}", check_frozen},
    {FAULT_DATACENTRE_OUTAGE, "{at: 4s, for: 3s, kind: datacentre_outage, datacentre: east}",
     check_cut_off},
    {FAULT_DATACENTRE_OUTAGE,
     "{at: 4s, for: 3s, kind: datacentre_outage, datacentre: east, how: power}", check_powerless},
    {FAULT_DATACENTRE_OUTAGE,
     "{at: 4s, for: 3s, kind: datacentre_outage, datacentre: east, how: kill}", check_killed},
    {FAULT_FLAP, "{at: 4s, for: 3s, kind: flap, from: n1, to: n2, period: 1s}", check_flapping},
    {FAULT_FLAP, "{at: 4s, for: 3s, kind: flap, from: n1, to: n2, one_way: true, period: 1s}",
     check_flapping_one_way},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {latency: {low: 50ms}}}",
     check_far},
    {FAULT_LINK,
     "{at: 4s, for: 3s, kind: link, from: n1, to: n2, one_way: true, link: {latency: {low: 50ms}}}",
     check_far_one_way},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {flip: 1/5}}",
     check_flipping},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {loss: 1/5}}",
     check_losing},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {bandwidth: 5KiB}}",
     check_far},
    {FAULT_LINK,
     "{at: 4s, for: 3s, kind: link, from: n1, to: n2, "
     "link: {stall_chance: 1/5, stall: {low: 400ms}}}",
     check_stalling},
    {FAULT_LIE, "{at: 4s, for: 3s, kind: lie, nodes: n1}", check_lying},
    {FAULT_RANDOM,
     "{at: 4s, for: 3s, kind: random, kinds: [crash], every: 300ms, lasting: 200ms..500ms}",
     check_random},
};

static struct seen look(struct run *run, struct witness *witness, uint32_t until) {
    struct run_result result;
    run_execute(run, (struct instant){(uint64_t)until * 1000 * MILLISECOND}, &result);
    assert_true(result.status == RUN_CUT_SHORT);
    return witness_take(witness);
}

/* Faults that nothing in the scenario undoes; the others excuse no failure once they are over. */
static uint32_t count_lasting(const struct schedule *schedule) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct scenario_fault *fault = schedule->items[i].settings;
        bool may_last = fault->kind == FAULT_PARTITION || fault->kind == FAULT_CRASH ||
                        fault->kind == FAULT_PAUSE;
        count += schedule->items[i].begins && may_last && fault->last.high == 0;
    }
    return count;
}

static void try_fault(const struct fault_case *fault, const char *network) {
    char text[2048];
    struct buffer problem = {0};
    struct witness witness = {0};
    snprintf(
        text, sizeof text,
        "name: fault\nduration: 14s\n"
        "cluster: {nodes: 3, gossip_interval: 100ms, store: {memtable: 16KiB, log_segment: "
        "16KiB},\n"
        "          node_settings: [{nodes: all, datacentre: west}, {nodes: n1, datacentre: "
        "east}]}\n"
        "network: %s\n"
        "clients: [{rate: 60, keys: 200, value_size: 500}]\n"
        "faults: [%s]\n"
        "expect: {phantom_values: off, replica_monotone: off, false_concurrency: off,\n"
        "         regular_reads: off, availability: off, graceful_stop: off, false_absence: off}\n",
        network, fault->faults);
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "fault.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    witness_attach(&witness, run);
    struct story story;
    (void)look(run, &witness, 2);
    story.before = look(run, &witness, 4);
    story.beginning = look(run, &witness, 5);
    story.during = look(run, &witness, 7);
    story.end = look(run, &witness, 10);
    story.after = look(run, &witness, 13);
    print_message("%s\n", fault->faults);
    assert_whole(&story.before);
    fault->check(&story);
    assert_whole(&story.after);
    assert_int_equal(run_history(run)->faults_active, count_lasting(run_schedule(run)));
    witness_detach(&witness);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

/* --- faults that meet ------------------------------------------------------------------------- */

/* Each goes on while another one comes and is gone: from 4.2 to 4.5 s. */
static const struct fault_case LASTING[] = {
    {FAULT_PARTITION, "{at: 4s, for: 3s, kind: partition, groups: [n1, rest]}", check_cut_off},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {latency: {low: 50ms}}}",
     check_far},
    {FAULT_PAUSE, "{at: 4s, for: 3s, kind: pause, nodes: n1}", check_paused},
    {FAULT_SLOW, "{at: 4s, for: 3s, kind: slow, nodes: n1, step_cost: {low: 20ms}}", check_slowed},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {write_latency: {low: 100ms}}}",
     check_slow_disk},
    {FAULT_CLOCK_STEP, "{at: 4s, kind: clock_step, nodes: n1, by: 1500ms}", check_stepped},
    {FAULT_CLOCK_DRIFT,
     "{at: 4s, for: 3s, kind: clock_drift, nodes: n1, drift_per_million: 100000}", check_drifting},
    {FAULT_CLOCK_FREEZE, "{at: 4s, for: 3s, kind: clock_freeze, nodes: n1}", check_frozen},
};

static const struct fault_case PASSING[] = {
    {FAULT_PARTITION, "{at: 4200ms, for: 300ms, kind: partition, groups: [n1, rest]}", NULL},
    {FAULT_FLAP, "{at: 4200ms, for: 300ms, kind: flap, from: n1, to: n2, period: 100ms}", NULL},
    {FAULT_CUT, "{at: 4200ms, kind: cut, from: n1, to: n2}", NULL},
    {FAULT_LINK,
     "{at: 4200ms, for: 300ms, kind: link, from: n1, to: n2, link: {latency: {low: 20ms}}}", NULL},
    {FAULT_PAUSE, "{at: 4200ms, for: 300ms, kind: pause, nodes: n1}", NULL},
    {FAULT_SLOW, "{at: 4200ms, for: 300ms, kind: slow, nodes: n1, step_cost: {low: 10ms}}", NULL},
    {FAULT_DISK,
     "{at: 4200ms, for: 300ms, kind: disk, nodes: n1, disk: {write_latency: {low: 20ms}}}", NULL},
    {FAULT_CLOCK_DRIFT,
     "{at: 4200ms, for: 300ms, kind: clock_drift, nodes: n1, drift_per_million: 1000}", NULL},
    {FAULT_CLOCK_FREEZE, "{at: 4200ms, for: 300ms, kind: clock_freeze, nodes: n1}", NULL},
    {FAULT_CRASH, "{at: 4200ms, for: 300ms, kind: crash, nodes: n1}", NULL},
};

/* Two of one kind may take turns with the same setting. Only a pause ends with the process. */
static void a_fault_goes_on_while_another_one_comes_and_ends(void **state) {
    (void)state;
    for (size_t i = 0; i < sizeof LASTING / sizeof LASTING[0]; i++) {
        for (size_t j = 0; j < sizeof PASSING / sizeof PASSING[0]; j++) {
            char faults[512];
            if (LASTING[i].kind == PASSING[j].kind && LASTING[i].kind != FAULT_PARTITION)
                continue;
            if (LASTING[i].kind == FAULT_PAUSE && PASSING[j].kind == FAULT_CRASH)
                continue;
            snprintf(faults, sizeof faults, "%s, %s", LASTING[i].faults, PASSING[j].faults);
            try_fault(&(struct fault_case){LASTING[i].kind, faults, LASTING[i].check}, "{}");
        }
    }
}

/* What changes the map is not undone: map_changes_test.c tries it. */
static void each_kind_of_fault_takes_place_and_is_undone(void **state) {
    (void)state;
    uint32_t tried = 1u << FAULT_REWEIGH | 1u << FAULT_JOIN | 1u << FAULT_LEAVE | 1u << FAULT_LOSE |
                     1u << FAULT_KEYSPACES;
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        try_fault(&CASES[i], "{}");
        tried |= 1u << CASES[i].kind;
    }
    assert_int_equal(tried, (1u << FAULT_KINDS) - 1);
}

static void data_centres_are_as_far_apart_as_the_scenario_says(void **state) {
    (void)state;
    static const char NO_FAULT[] = "{at: 4s, kind: heal}";
    try_fault(&(struct fault_case){FAULT_HEAL, NO_FAULT, check_between_datacentres},
              "{datacentres: [{from: east, to: west, link: {latency: {low: 20ms}}}]}");
    try_fault(
        &(struct fault_case){FAULT_HEAL, NO_FAULT, check_one_way_between_datacentres},
        "{datacentres: [{from: east, to: west, link: {latency: {low: 20ms}}, one_way: true}]}");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_kind_of_fault_takes_place_and_is_undone),
        cmocka_unit_test(a_fault_goes_on_while_another_one_comes_and_ends),
        cmocka_unit_test(data_centres_are_as_far_apart_as_the_scenario_says),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
