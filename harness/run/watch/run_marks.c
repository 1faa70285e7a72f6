/* What a run makes of the marks that its nodes pass. It only looks, so the run and its hash stay
 * the same. */
#include "engine/node/core/members.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/run/cluster/coverage.h"
#include "harness/run/watch/watchers.h"

struct run_marks {
    struct coverage coverage;
    void *watch_context;
    run_mark_watch *watch;
};

WATCHER_STATE(run_begin_marks, marks, 1)

void run_forget_marks(struct run *run) {
    mark_log_deinit(&run->mark_log);
    coverage_deinit(&run->marks->coverage);
}

const struct coverage *run_coverage(const struct run *run) {
    return &run->marks->coverage;
}

void run_watch_marks(struct run *run, void *context, run_mark_watch *watch) {
    run->marks->watch_context = context;
    run->marks->watch = watch;
}

static void take_hit(struct run *run, uint32_t host, const struct mark_hit *hit) {
    struct run_marks *marks = run->marks;
    struct instant now = world_now(run->world);
    coverage_note_hit(&marks->coverage, hit->mark, host, now.nanoseconds);
    run_end_waits(run, hit->mark, host);
    run->history->figures[FIGURE_SUSPICIONS] += hit->mark == MARK_MEMBER_SUSPECTED;
    /* Damage to the manifest also takes what was written after it, at the next start. */
    if (hit->mark == MARK_STORE_LOST && truth_disk_is_harmed(run->history, host))
        truth_note_accident(run->history, host, true, now.nanoseconds);
    if (hit->mark == MARK_DAMAGE_NOTICED && truth_disk_is_harmed(run->history, host)) {
        replica_samples_note_damage(run->samples, host, members_count(run->nodes[host].node) == 1,
                                    now);
        run_note_lost_keys(run, host);
    }
    if (hit->mark == MARK_HOLE_ACCEPTED || hit->mark == MARK_LOSS_ACCEPTED)
        injector_check_acceptance(run->injector, host, hit);
    /* A scrub repairs the tree, which would hide the bug that spoiled it. */
    if (hit->mark == MARK_TREE_MISMATCH && !truth_disk_is_harmed(run->history, host))
        history_fail(run->history,
                     VIOLATION(ORACLE_COMPARED, now, .node = named(host),
                               .partition = named(hit->partition)),
                     "%s finds that its Merkle tree of partition %u does not match its entries, "
                     "although no fault has harmed its disk",
                     run->scenario->cluster.nodes[host].name, hit->partition);
    if (marks->watch != NULL)
        marks->watch(marks->watch_context, now, host, hit);
}

void run_take_marks(struct run *run, const struct watched_step *step) {
    struct mark_log *log = &run->mark_log;
    if (log->count == 0)
        return;
    for (uint32_t i = 0; i < log->count; i++)
        take_hit(run, step->host, &log->items[i]);
    mark_log_clear(log);
}
