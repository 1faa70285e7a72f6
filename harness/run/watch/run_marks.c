/* What a run makes of the marks that its nodes pass, and of the states that its cluster is in. It
 * only looks, so the run and its hash stay the same. */
#include "engine/node/core/members.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/run/cluster/cluster_state.h"
#include "harness/run/cluster/coverage.h"
#include "harness/run/run_internal.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/run_decisions.h"

#include <stdlib.h>

struct run_marks {
    struct mark_log log; /* of the step that is under way; all nodes share it */
    struct coverage coverage;
    struct node_view views[SCENARIO_NODES_MAX];
    void *watch_context;
    run_mark_watch *watch;
};

void run_begin_marks(struct run *run) {
    run->marks = calloc(1, sizeof *run->marks);
    CHECK(run->marks != NULL);
}

void run_forget_marks(struct run *run) {
    mark_log_deinit(&run->marks->log);
    coverage_deinit(&run->marks->coverage);
    free(run->marks);
}

void run_lend_marks(struct run *run, struct node *node) {
    node_lend_marks(node, &run->marks->log);
}

const struct coverage *run_coverage(const struct run *run) {
    return &run->marks->coverage;
}

void run_watch_marks(struct run *run, void *context, run_mark_watch *watch) {
    run->marks->watch_context = context;
    run->marks->watch = watch;
}

/* --- states ----------------------------------------------------------------------------------- */

static bool is_cut_off(struct run *run, uint32_t host) {
    for (uint32_t other = 0; other < run->scenario->cluster.node_count; other++) {
        if (other != host && world_link(run->world, host, other)->blocked)
            return true;
    }
    return false;
}

static void look_at_node(struct run *run, uint32_t host) {
    struct node_view *view = &run->marks->views[host];
    const struct node *node = run->nodes[host].node;
    if (node != NULL && node_phase(node) == NODE_SERVING) {
        *view = node_view_of(node);
        view->traits |= (uint32_t)is_cut_off(run, host) << TRAIT_CUT_OFF;
    } else if (run_has_node(run, host)) {
        view->traits = (view->traits | 1U << TRAIT_DOWN) & ~(1U << TRAIT_PROPOSING);
    } else {
        *view = (struct node_view){0};
    }
}

static void note_state(struct run *run) {
    coverage_note_state(&run->marks->coverage,
                        cluster_state_hash(run->marks->views, run->scenario->cluster.node_count));
}

void run_look_at_cluster(struct run *run) {
    if (!run->setup.tracks_states)
        return;
    for (uint32_t host = 0; host < run->scenario->cluster.node_count; host++)
        look_at_node(run, host);
    note_state(run);
}

/* --- marks ------------------------------------------------------------------------------------ */

static void take_hit(struct run *run, uint32_t host, const struct mark_hit *hit) {
    struct run_marks *marks = run->marks;
    struct instant now = world_now(run->world);
    coverage_note_hit(&marks->coverage, hit->mark, host, now.nanoseconds);
    run_end_waits(run, hit->mark, host);
    run->history->figures[FIGURE_SUSPICIONS] += hit->mark == MARK_MEMBER_SUSPECTED;
    if (hit->mark == MARK_DAMAGE_NOTICED && truth_disk_is_harmed(run->history, host)) {
        replica_samples_note_damage(run->samples, host, members_count(run->nodes[host].node) == 1,
                                    now);
        run_note_lost_keys(run, host);
    }
    if (marks->watch != NULL)
        marks->watch(marks->watch_context, now, host, hit);
}

void run_take_marks(struct run *run, uint32_t host, const struct effects *effects) {
    struct mark_log *log = &run->marks->log;
    run_watch_space(run, host);
    run_watch_uptime(run, host, log);
    run_check_versions(run, host, log, effects);
    run_check_claims(run, host, log);
    run_check_decisions(run, host, log, effects);
    if (log->count == 0)
        return;
    for (uint32_t i = 0; i < log->count; i++)
        take_hit(run, host, &log->items[i]);
    mark_log_clear(log);
    if (run->setup.tracks_states) {
        look_at_node(run, host);
        note_state(run);
    }
}
