/* watchers: the code that follows a run and informs the checker, in the order of its calls.
 *
 *     begin(run)               before the nodes are added; allocates the watcher's private state
 *     after_step(run, step)    after each step of a node, before the effects are performed
 *     after_time(run)          whenever run_on() has advanced the simulated time
 *     finish(run)              when the run is destroyed, from the last row to the first
 *
 * The table declares these functions, and expands to direct calls because steps are the hot path.
 */
#ifndef DUNLIN_HARNESS_RUN_WATCHERS_H
#define DUNLIN_HARNESS_RUN_WATCHERS_H

#include "harness/run/run_internal.h"

/* clang-format off */
#define WATCHERS(X)                                                                                \
    X(run_begin_marks,     no_step,               no_call,            run_forget_marks)            \
    X(run_begin_work,      run_charge_step,       no_call,            no_call)                     \
    /* The ground truth comes first, because the oracles judge by it. */                           \
    X(run_begin_truth,     run_note_truth,        no_call,            no_call)                     \
    X(no_call,             run_watch_witnesses,   no_call,            no_call)                     \
    X(no_call,             run_watch_space,       no_call,            no_call)                     \
    X(no_call,             run_watch_uptime,      no_call,            no_call)                     \
    X(run_begin_versions,  run_check_versions,    no_call,            no_call)                     \
    /* Decisions, and the replicas in the record of uptime, are looked up in the claims. */        \
    X(run_begin_claims,    run_check_claims,      no_call,            run_forget_claims)           \
    X(run_begin_decisions, run_check_decisions,   no_call,            run_forget_decisions)        \
    X(run_begin_uptime,    no_step,               no_call,            no_call)                     \
    X(run_begin_founding,  run_check_founding,    no_call,            no_call)                     \
    X(no_call,             run_check_auto_commit, no_call,            no_call)                     \
    X(no_call,             run_check_residency,   no_call,            no_call)                     \
    /* This row empties run->mark_log, so later rows see no marks. */                              \
    X(no_call,             run_take_marks,        no_call,            no_call)                     \
    X(no_call,             run_note_departures,   no_call,            no_call)                     \
    X(no_call,             run_note_map,          no_call,            no_call)                     \
    X(run_begin_lost_keys, run_check_lost_keys,   no_call,            no_call)                     \
    X(run_begin_agreement, run_watch_forming,     no_call,            run_forget_agreement)        \
    X(no_call,             no_step,               run_watch_backlogs, no_call)                     \
    X(run_begin_margins,   no_step,               run_watch_margins,  no_call)                     \
    X(no_call,             no_step,               run_watch_repairs,  no_call)                     \
    X(no_call,             no_step,               run_watch_forcing,  no_call)                     \
    X(run_begin_losses,    no_step,               run_watch_losses,   run_forget_losses)
/* clang-format on */

struct watched_step {
    uint32_t host;
    const struct event *event;
    const struct effects *effects;
    uint64_t former_map; /* version of the node's map before the step */
};

static inline void no_call(struct run *run) {
    (void)run;
}

static inline void no_step(struct run *run, const struct watched_step *step) {
    (void)run, (void)step;
}

#define DECLARE_WATCHER(begin, after_step, after_time, finish)                                     \
    void begin(struct run *run), after_time(struct run *run), finish(struct run *run);             \
    void after_step(struct run *run, const struct watched_step *step);
WATCHERS(DECLARE_WATCHER)

/* Zeroed memory that lasts until all watchers have finished. */
static inline void *watcher_allocate(struct run *run, size_t count, size_t size) {
    return *LIST_ADD(&run->watcher_memory) = memory_allocate_zeroed(count, size);
}

/* Defines `begin` for a watcher that only needs `count` zeroed items in run->field. */
#define WATCHER_STATE(begin, field, count)                                                         \
    void begin(struct run *run) {                                                                  \
        run->field = watcher_allocate(run, count, sizeof *run->field);                             \
    }

#endif
