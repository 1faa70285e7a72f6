/* A fault that does not take place proves nothing, and no oracle notices that. So each kind is
 * tried here alone, and the events of the hosts show whether it happened:
 *
 *     0 s ........ 4 s ........ 5 s ........ 7 s ........ 10 s ........ 13 s
 *        before     | begins      during      | is undone      after      |
 */
#include "harness/faults/schedule.h"
#include "tests/harness/support/fault_trial.h"
#include "tests/harness/support/witness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

/* --- what must be seen ------------------------------------------------------------------------ */

static void check_one_way(const struct story *story) {
    assert_int_equal(story->during.bytes[N1][N2] + story->during.bytes[N1][N3], 0);
    assert_true(story->during.bytes[N2][N1] > 0);
}

static void check_connections_cut(const struct story *story) {
    assert_int_equal(story->before.closed[N1][N2] + story->before.closed[N2][N1], 0);
    assert_true(story->beginning.closed[N1][N2] > 0 && story->beginning.closed[N2][N1] > 0);
    assert_int_equal(story->beginning.closed[N1][N3] + story->beginning.closed[N3][N1], 0);
}

static void check_relinked(const struct story *story) {
    assert_int_equal(story->beginning.closed[N2][N1] + story->beginning.closed[N3][N1], 1);
    assert_int_equal(story->beginning.closed[N2][N3] + story->beginning.closed[N3][N2], 0);
}

static void check_short_of_memory(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].short_of_memory, 0);
    assert_true(story->during.hosts[N1].short_of_memory > 0);
    assert_int_equal(story->during.hosts[N2].short_of_memory, 0);
    assert_int_equal(story->after.hosts[N1].short_of_memory, 0);
}

static void check_readers_stalled(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].readers_ended, 0);
    assert_true(story->beginning.hosts[N1].readers_ended > 0);
    assert_int_equal(story->beginning.hosts[N2].readers_ended, 0);
    assert_int_equal(story->after.hosts[N1].readers_ended, 0);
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

static void check_restarted_in_turn(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].stops, 1);
    assert_int_equal(story->during.hosts[N1].starts, 1);
    assert_int_equal(story->beginning.hosts[N2].stops, 0);
    assert_int_equal(story->during.hosts[N2].stops + story->end.hosts[N2].stops, 1);
    assert_int_equal(story->end.hosts[N2].starts, 1);
    assert_int_equal(story->end.hosts[N3].stops, 0);
}

/* With other partitions than its data has, a node ends at once. */
static void check_reconfigured(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].stops, 1);
    assert_true(story->during.hosts[N1].halts > 0);
    assert_int_equal(story->during.hosts[N2].halts + story->after.hosts[N1].halts, 0);
}

/* A new cluster has the newest version, so the old program ends at once, and is replaced. */
static void check_outdated(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].stops, 1);
    assert_int_equal(story->during.hosts[N1].halts, 1);
    assert_true(story->after.hosts[N1].events > 0);
}

static void check_wiped(const struct story *story) {
    check_down(story);
    assert_int_equal(story->end.hosts[N1].files, 0);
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

static void check_backed_up(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].backups, 0);
    assert_true(story->beginning.hosts[N1].backups + story->during.hosts[N1].backups > 0);
}

static void check_restored(const struct story *story) {
    assert_int_equal(story->during.hosts[N1].starts, 0);
    assert_true(story->end.hosts[N1].starts == 1 && story->end.hosts[N1].files > 0);
    assert_true(story->end.hosts[N1].restores == 1);
}

static void check_moved(const struct story *story) {
    check_killed(story);
    assert_true(story->before.hosts[N2].new_addresses == 0 &&
                story->end.hosts[N2].new_addresses > 0);
}

static void check_copied(const struct story *story) {
    assert_true(story->beginning.hosts[N2].copies > 0);
    assert_true(story->during.copy_events > 0 && story->after.copy_events == 0);
    assert_int_equal(story->beginning.closed[N1][N2] + story->during.closed[N1][N2], 0);
}

static void check_foreigner(const struct story *story) {
    check_down(story);
    assert_true(story->beginning.hosts[N2].foreigners > 0);
}

static void check_outsider(const struct story *story) {
    check_down(story);
    assert_true(story->beginning.hosts[N2].outsiders > 0);
}

static void check_new_secret(const struct story *story) {
    assert_true(story->beginning.hosts[N1].reloads == 2 && story->beginning.hosts[N2].reloads == 1);
    assert_int_equal(story->beginning.closed[N1][N2] + story->during.closed[N1][N2], 0);
}

/* The same, but with the disk that it had written to meanwhile. */
static void check_snapshot_alone(const struct story *story) {
    assert_true(story->during.hosts[N1].files > 0);
    assert_int_not_equal(story->during.hosts[N1].files_hash, story->end.hosts[N1].files_hash);
}

static void check_copied_alive(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].starts + story->beginning.closed[N2][N1], 0);
    assert_true(story->end.hosts[N1].starts == 1 && story->end.hosts[N1].files > 0);
}

/* The former volume is from the first second, and the right one has the files of three more. */
static void check_mixed_up(const struct story *story) {
    assert_true(story->beginning.hosts[N1].starts == 1 && story->end.hosts[N1].starts == 1);
    assert_in_range(story->beginning.hosts[N1].files, 1, story->end.hosts[N1].files - 1);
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

static void check_log_lost(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].damages, 0);
    assert_true(story->beginning.hosts[N1].damages > 0);
}

/* No read of that place ever succeeds, and the others do. */
static void check_worn(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].disk_failed, 0);
    assert_true(story->end.hosts[N1].disk_failed + story->beginning.hosts[N1].disk_failed > 0);
    assert_int_equal(story->end.hosts[N2].disk_failed, 0);
}

/* The node runs all the time, first without its files and then with them. */
static void check_absent(const struct story *story) {
    assert_int_equal(story->beginning.hosts[N1].files, 0);
    assert_true(story->end.hosts[N1].files > 0);
}

static void check_scrubbed(const struct story *story) {
    assert_int_equal(story->before.hosts[N1].tree_mismatches, 0);
    assert_true(story->beginning.hosts[N1].tree_mismatches > 0);
    assert_int_equal(story->beginning.hosts[N2].tree_mismatches, 0);
}

static void check_stepped_back(const struct story *story) {
    int64_t moved = story->during.hosts[N1].wall_ahead - story->before.hosts[N1].wall_ahead;
    assert_in_range(-moved, 1499, 1501);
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

static void check_far_one_way(const struct story *story) {
    check_far(story);
    assert_true(fault_trial_travel_time(&story->during, N2, N1) < MILLISECOND);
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

/* No program hears what a disk does by itself: `disk_accidents_test` and `disk_rot_test` prove
 * that the bytes are gone. */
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
        assert_true(fault_trial_travel_time(phases[i], N1, N2) >= 19 * MILLISECOND);
        assert_true(fault_trial_travel_time(phases[i], N3, N1) >= 19 * MILLISECOND);
        assert_true(fault_trial_travel_time(phases[i], N2, N3) < MILLISECOND);
    }
}

static void check_one_way_between_datacentres(const struct story *story) {
    assert_true(fault_trial_travel_time(&story->before, N1, N2) >= 19 * MILLISECOND);
    assert_true(fault_trial_travel_time(&story->before, N2, N1) < MILLISECOND);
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
     "{at: 7s, kind: settings, nodes: n1, cluster: {partitions: 1024}}",
     check_reconfigured},
    {FAULT_SETTINGS,
     "{at: 4s, for: 3s, kind: settings, nodes: n1, how: kill, cluster: {hedge_after: 9ms}}",
     check_killed},
    {FAULT_SETTINGS,
     "{at: 4s, for: 3s, kind: settings, nodes: n1, how: power, cluster: {hedge_after: 9ms}}",
     check_powerless},
    {FAULT_PAUSE, "{at: 4s, for: 3s, kind: pause, nodes: n1}", check_paused},
    {FAULT_SUSPEND, "{at: 4s, for: 3s, kind: suspend, nodes: n1}", check_paused},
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
    {FAULT_LIVE_SNAPSHOT,
     "{at: 4s, kind: live_snapshot, nodes: n1}, {at: 8s, for: 1s, kind: disk_rollback, nodes: n1}",
     check_copied_alive},
    {FAULT_DISK_MIXUP,
     "{at: 1s, kind: live_snapshot, nodes: n1}, {at: 1s, for: 10ms, kind: disk_wipe, nodes: n1}, "
     "{at: 4s, for: 3s, kind: disk_mixup, nodes: n1}",
     check_mixed_up},
    {FAULT_CHECKPOINT,
     "{at: 4s, kind: checkpoint, nodes: n1}, {at: 8s, for: 1s, kind: restore, nodes: n1}",
     check_restored},
    {FAULT_BACKUP, "{at: 4s, kind: backup, nodes: n2}", check_backed_up},
    {FAULT_RESTORE, "{at: 4s, for: 3s, kind: restore, nodes: n1}", check_wiped},
    {FAULT_MOVE, "{at: 4s, for: 3s, kind: move, nodes: n1}", check_moved},
    {FAULT_READDRESS, "{at: 4s, for: 3s, kind: readdress, nodes: n1}", check_moved},
    {FAULT_COPY, "{at: 4s, for: 3s, kind: copy, nodes: n1}", check_copied},
    {FAULT_OTHER_CLUSTER, "{at: 4s, for: 3s, kind: other_cluster, nodes: n1}", check_foreigner},
    {FAULT_DISK_SWAP, "{at: 4s, for: 3s, kind: disk_swap, nodes: \"n1 n2\"}", check_swapped},
    {FAULT_BIT_ROT,
     "{at: 4s, kind: bit_rot, nodes: n1, files: table, bits: 200}, "
     "{at: 5s, for: 3s, kind: crash, nodes: n1}",
     check_rotten},
    {FAULT_DISK_ABSENT, "{at: 4s, for: 3s, kind: disk_absent, nodes: n1}", check_absent},
    {FAULT_LOG_MISSING, "{at: 4s, for: 500ms, kind: log_missing, nodes: n1}", check_log_lost},
    {FAULT_LOG_SHORTENED, "{at: 4s, for: 500ms, kind: log_shortened, nodes: n1}", check_log_lost},
    {FAULT_LOG_GARBLED, "{at: 4s, for: 500ms, kind: log_garbled, nodes: n1}", check_log_lost},
    {FAULT_BAD_SECTOR,
     "{at: 4s, kind: bad_sector, nodes: n1, files: log}, "
     "{at: 4s, kind: crash, nodes: n1, for: 500ms}",
     check_worn},
    {FAULT_WRONG_TREE,
     "{at: 4s, for: 10ms, kind: crash, nodes: n1}, "
     "{at: 4200ms, for: 300ms, kind: wrong_tree, nodes: n1}",
     check_scrubbed},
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
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {loss: 9/10}}",
     check_losing},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {bandwidth: 5KiB}}",
     check_far},
    {FAULT_LINK,
     "{at: 4s, for: 3s, kind: link, from: n1, to: n2, "
     "link: {stall_chance: 1/5, stall: {low: 400ms}}}",
     check_stalling},
    {FAULT_WRONG_SECRET, "{at: 4s, for: 3s, kind: wrong_secret, nodes: n1}", check_outsider},
    {FAULT_CHANGE_SECRET,
     "{at: 4s, kind: change_secret, nodes: all}, {at: 4010ms, kind: change_secret, nodes: n1}",
     check_new_secret},
    {FAULT_SHORT_MEMORY, "{at: 4s, for: 3s, kind: short_memory, nodes: n1}", check_short_of_memory},
    {FAULT_STALLED_READERS, "{at: 4s, for: 3s, kind: stalled_readers, nodes: n1}",
     check_readers_stalled},
    {FAULT_RELINK, "{at: 4s, kind: relink, nodes: n1}", check_relinked},
    {FAULT_UPGRADE, "{at: 4s, for: 3s, kind: upgrade, nodes: n1}", check_stopped},
    {FAULT_DOWNGRADE, "{at: 4s, for: 1s, kind: downgrade, nodes: n1}", check_outdated},
    {FAULT_LIE, "{at: 4s, for: 3s, kind: lie, nodes: n1}", check_lying},
    {FAULT_ROLLING_RESTART, "{at: 4s, for: 2s, kind: rolling_restart, nodes: n1 n2, period: 3s}",
     check_restarted_in_turn},
    {FAULT_RANDOM,
     "{at: 4s, for: 3s, kind: random, kinds: [crash], every: 300ms, lasting: 200ms..500ms}",
     check_random},
};

/* What changes the map is not undone: map_changes_test.c tries it. Audits and the tolerable loss
 * are tried in run_audit_test.c, lost replies in programs_test.py, and an operator's steps in
 * procedures_test.py. */
static void each_kind_of_fault_takes_place_and_is_undone(void **state) {
    (void)state;
    static const enum fault_kind ELSEWHERE[] = {
        FAULT_REWEIGH,   FAULT_JOIN,          FAULT_LEAVE,      FAULT_LOSE,
        FAULT_KEYSPACES, FAULT_RAISE_VERSION, FAULT_AUDIT,      FAULT_TOLERABLE_LOSS,
        FAULT_REPLACE,   FAULT_ARRIVE,        FAULT_PLAN_LEAVE, FAULT_LOSE_REPLY,
        FAULT_PLACE,     FAULT_AWAIT_HEALTH,  FAULT_PROCEDURES, FAULT_FORCE_OUT,
        FAULT_KILL_TOOL};
    bool is_tried[FAULT_KINDS] = {0};
    for (size_t i = 0; i < sizeof ELSEWHERE / sizeof ELSEWHERE[0]; i++)
        is_tried[ELSEWHERE[i]] = true;
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        fault_trial_run(&CASES[i], "{}");
        is_tried[CASES[i].kind] = true;
    }
    assert_null(memchr(is_tried, false, sizeof is_tried));
}

static void data_centres_are_as_far_apart_as_the_scenario_says(void **state) {
    (void)state;
    static const char NO_FAULT[] = "{at: 4s, kind: heal}";
    fault_trial_run(&(struct fault_case){FAULT_HEAL, NO_FAULT, check_between_datacentres},
                    "{datacentres: [{from: east, to: west, link: {latency: {low: 20ms}}}]}");
    fault_trial_run(
        &(struct fault_case){FAULT_HEAL, NO_FAULT, check_one_way_between_datacentres},
        "{datacentres: [{from: east, to: west, link: {latency: {low: 20ms}}, one_way: true}]}");
}

/* The first action of a case with one fault, if the end of the fault undoes it; else ACT_NONE. */
static enum action_kind undone_action(const char *faults) {
    char text[512];
    struct buffer problem = {0};
    struct schedule schedule = {0};
    struct prng prng;
    snprintf(text, sizeof text, "{name: a, duration: 9s, cluster: {nodes: 3}, faults: [%s]}",
             faults);
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "a", &problem);
    assert_non_null(scenario);
    prng_init(&prng, 1, 1);
    schedule_make(&schedule, scenario, &prng);
    enum action_kind first = schedule.items[0].kind;
    bool is_undone = scenario->fault_count == 1 &&
                     schedule.items[schedule.count - 1].kind == action_undo(first) &&
                     schedule.items[schedule.count - 2].kind == first;
    schedule_deinit(&schedule);
    scenario_destroy(scenario);
    return is_undone ? first : ACT_NONE;
}

/* The short one is over before the checks look. */
static void a_short_fault_does_not_end_a_long_one_of_its_kind(void **state) {
    (void)state;
    static const char LONG[] = "{at: 4s, for: 3s, ";
    bool is_tried[ACT_NONE + 1] = {[ACT_PLAN_LEAVE] = true}; /* in map_changes_test.c */
    is_tried[ACT_HIDE_KEYS] = true; /* keys are lost once, and the end only asks for a scrub */
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        const char *faults = CASES[i].faults;
        if (strncmp(faults, LONG, strlen(LONG)) != 0 || strstr(faults, "datacentre") != NULL)
            continue;
        enum action_kind action = undone_action(faults);
        if (action == ACT_NONE || is_tried[action])
            continue;
        char both[512];
        snprintf(both, sizeof both, "%s, {at: 4200ms, for: 300ms, %s", faults,
                 faults + strlen(LONG));
        fault_trial_run(&(struct fault_case){CASES[i].kind, both, CASES[i].check}, "{}");
        is_tried[action] = true;
    }
    for (enum action_kind action = 0; action < ACT_NONE; action++)
        assert_true(is_tried[action] || action_undo(action) == ACT_NONE);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_kind_of_fault_takes_place_and_is_undone),
        cmocka_unit_test(a_short_fault_does_not_end_a_long_one_of_its_kind),
        cmocka_unit_test(data_centres_are_as_far_apart_as_the_scenario_says),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
