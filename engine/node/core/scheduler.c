#include "engine/node/core/scheduler.h"

#include "engine/base/min_max.h"

enum {
    REMOVAL = 1000,                /* in a debt */
    PRICE_MAX = 2 * REMOVAL,       /* of a write: the group then catches up whatever the load */
    IDLE_PAUSE_NANOSECONDS = 1000, /* enough to let other groups and events go first */
    /* A node that stood still was not busy meanwhile. */
    SAMPLE_MILLISECONDS_MAX = 10 * SCHEDULER_SAMPLE_MILLISECONDS,
};

static struct instant later(struct instant left, struct instant right) {
    return instant_before(left, right) ? right : left;
}

void scheduler_init(struct scheduler *scheduler, struct scheduler_config config) {
    CHECK(config.patience.nanoseconds > 0);
    *scheduler = (struct scheduler){.config = config, .running = GROUP_COUNT};
}

void scheduler_deinit(struct scheduler *scheduler) {
    for (uint32_t i = 0; i < GROUP_COUNT; i++)
        deadlines_deinit(&scheduler->groups[i].tasks);
}

#define TASK_GROUP_AS_NAME(name, text) text,
const char *task_group_name(enum task_group group) {
    static const char *const NAMES[] = {TASK_GROUPS(TASK_GROUP_AS_NAME)};
    return NAMES[group];
}
#undef TASK_GROUP_AS_NAME

/* --- tasks ------------------------------------------------------------------------------------ */

void scheduler_wake_at(struct scheduler *scheduler, struct task *task, enum task_group group,
                       struct instant due) {
    due = later(due, scheduler->now);
    if (task_is_woken(task) && !instant_before(due, task->timer.due))
        return;
    scheduler_cancel(scheduler, task);
    task->group = group;
    deadlines_set(&scheduler->groups[group].tasks, &task->timer, due);
}

void scheduler_wake(struct scheduler *scheduler, struct task *task, enum task_group group) {
    scheduler_wake_at(scheduler, task, group, scheduler->now);
}

void scheduler_cancel(struct scheduler *scheduler, struct task *task) {
    deadlines_cancel(&scheduler->groups[task->group].tasks, &task->timer);
}

/* --- backlogs --------------------------------------------------------------------------------- */

static bool is_busy(const struct scheduler *scheduler, const struct group_state *group) {
    return group->waits_for_disk || instant_reached(scheduler->now, deadlines_next(&group->tasks));
}

static void sample(const struct scheduler *scheduler, struct group_state *group, uint64_t passed) {
    uint64_t patience = scheduler->config.patience.nanoseconds;
    uint64_t behind = group->behind.nanoseconds;
    bool busy = is_busy(scheduler, group);
    if (!busy && !group->was_busy && behind == 0)
        return; /* most groups are at rest */
    if (busy && group->was_busy)
        behind += min_u64(passed, duration_of_milliseconds(SAMPLE_MILLISECONDS_MAX).nanoseconds);
    else if (!busy && !group->was_busy)
        behind -= min_u64(passed, behind);
    group->behind.nanoseconds = min_u64(behind, patience * BACKLOG_MAX / BACKLOG_FULL);
    group->backlog = (uint32_t)(group->behind.nanoseconds * BACKLOG_FULL / patience);
    group->was_busy = busy;
    group->debt = busy ? group->debt - min_u64(group->debt, PRICE_MAX) : 0;
}

static struct instant sample_due(const struct scheduler *scheduler) {
    return instant_after(scheduler->sampled_at,
                         duration_of_milliseconds(SCHEDULER_SAMPLE_MILLISECONDS));
}

static void sample_all(struct scheduler *scheduler) {
    struct duration passed = duration_between(scheduler->sampled_at, scheduler->now);
    scheduler->sampled_at = scheduler->now;
    for (uint32_t i = 0; i < GROUP_COUNT; i++) {
        if (!scheduler->groups[i].states_backlog)
            sample(scheduler, &scheduler->groups[i], passed.nanoseconds);
    }
}

void scheduler_state_backlog(struct scheduler *scheduler, enum task_group group, uint32_t backlog) {
    scheduler->groups[group].states_backlog = true;
    scheduler->groups[group].backlog = (uint32_t)min_u64(backlog, BACKLOG_FULL);
}

void scheduler_note_disk_wait(struct scheduler *scheduler, enum task_group group, bool waits) {
    scheduler->groups[group].waits_for_disk = waits;
}

/* --- writers ---------------------------------------------------------------------------------- */

static bool delays_writers(const struct group_state *group) {
    return group->debt > (uint64_t)SCHEDULER_WRITES_AHEAD * REMOVAL;
}

bool scheduler_admits(struct scheduler *scheduler, enum task_group group) {
    bool delays = delays_writers(&scheduler->groups[group]);
    scheduler->writes_delayed += delays;
    return !delays;
}

void scheduler_note_added(struct scheduler *scheduler, enum task_group group) {
    struct group_state *state = &scheduler->groups[group];
    if (state->backlog > BACKLOG_FULL && is_busy(scheduler, state))
        state->debt += (state->backlog - BACKLOG_FULL) * PRICE_MAX / (BACKLOG_MAX - BACKLOG_FULL);
}

void scheduler_note_removed(struct scheduler *scheduler, enum task_group group) {
    scheduler->groups[group].debt -= min_u64(scheduler->groups[group].debt, REMOVAL);
}

/* --- slices ----------------------------------------------------------------------------------- */

static uint64_t full_slice_of(const struct scheduler *scheduler, enum task_group group) {
    if (scheduler_is_paced(scheduler, group))
        return SCHEDULER_SLICE_MIN;
    uint64_t backlog = scheduler_is_idle(scheduler)
                           ? BACKLOG_FULL
                           : min_u64(scheduler->groups[group].backlog, BACKLOG_FULL);
    return SCHEDULER_SLICE_MIN +
           (SCHEDULER_SLICE_MAX - SCHEDULER_SLICE_MIN) * backlog / BACKLOG_FULL;
}

/* Removals go on from a cursor, so smaller slices cost no more in all. Flush and compaction must
 * keep up with the writes, and a slice of hints may have to find its place again. */
static bool may_shrink(enum task_group group) {
    return group == GROUP_TOMBSTONES || group == GROUP_EXPIRY;
}

/* The lower cost counts, because a single slice may be late for another reason. */
static uint64_t slice_of(const struct scheduler *scheduler, enum task_group group) {
    const uint64_t *costs = scheduler->groups[group].costs;
    uint64_t allowed = duration_of_microseconds(SCHEDULER_SLICE_MICROSECONDS).nanoseconds /
                       (SCHEDULER_SLICE_MIN >> 10);
    uint64_t cost = min_u64(min_u64(costs[0], costs[1]), allowed * SCHEDULER_SHRINKING_MAX);
    return full_slice_of(scheduler, group) * allowed / max_u64(cost, allowed);
}

static struct instant ready_at(const struct group_state *group) {
    return later(deadlines_next(&group->tasks), group->pause_ends);
}

/* A group with more to do asks for a step at the end of its pause. If none has come by then, the
 * last step was still at work. */
static void time_slices(struct scheduler *scheduler, struct instant now) {
    uint64_t work = scheduler->work - scheduler->step_began;
    struct duration error = duration_of_microseconds(BULK_LATE_MICROSECONDS);
    for (uint32_t i = 0; i < GROUP_COUNT; i++) {
        struct group_state *group = &scheduler->groups[i];
        if (!group->is_timed)
            continue;
        struct instant expected = instant_earlier(instant_after(group->pause_ends, error), now);
        group->costs[1] = group->costs[0];
        group->costs[0] = duration_between(expected, now).nanoseconds / max_u64(work >> 10, 1);
        group->is_timed = false;
    }
}

void scheduler_begin_step(struct scheduler *scheduler, struct instant now, struct instant asked_at,
                          bool is_timeout) {
    CHECK(scheduler->running == GROUP_COUNT);
    struct duration quiet = duration_of_milliseconds(SCHEDULER_IDLE_MILLISECONDS);
    if (scheduler->step_background > 0)
        time_slices(scheduler, now);
    scheduler->now = now;
    scheduler->idle_from = asked_at.nanoseconds == 0 ? asked_at : instant_after(asked_at, quiet);
    scheduler->step_began = scheduler->work;
    scheduler->step_background = 0;
    scheduler->is_turn =
        is_timeout || scheduler->work - scheduler->turn_ended >= SCHEDULER_FOREGROUND_MAX;
    if (instant_reached(now, sample_due(scheduler)))
        sample_all(scheduler);
}

/* A step with much work for requests runs as much more in slices: such steps are few. */
static bool step_has_room(const struct scheduler *scheduler) {
    uint64_t foreground = scheduler->work - scheduler->step_began - scheduler->step_background;
    return scheduler->step_background <
           min_u64(SCHEDULER_SLICE_MIN + foreground, SCHEDULER_SLICE_MAX);
}

struct task *scheduler_next(struct scheduler *scheduler) {
    if (!scheduler->is_turn)
        return NULL;
    scheduler->turn_ended = scheduler->work;
    struct group_state *first = scheduler->groups;
    for (struct group_state *group = first + 1; group < scheduler->groups + GROUP_COUNT; group++)
        first = instant_before(ready_at(group), ready_at(first)) ? group : first;
    struct instant ready = ready_at(first);
    if (!instant_reached(scheduler->now, ready) || !step_has_room(scheduler))
        return NULL;
    struct task *task = (struct task *)deadlines_pop(&first->tasks, scheduler->now);
    scheduler_adapt_rate(scheduler, task->timer.due, duration_between(ready, scheduler->now));
    scheduler_enter(scheduler, task->group);
    scheduler->slice_ends = scheduler->work + slice_of(scheduler, task->group);
    /* So slices that find nothing to do end the step, too. */
    scheduler_count(scheduler, SCHEDULER_ENTRY_WORK);
    return task;
}

void scheduler_enter(struct scheduler *scheduler, enum task_group group) {
    CHECK(scheduler->running == GROUP_COUNT && group < GROUP_COUNT);
    scheduler->running = group;
    scheduler->entered = scheduler->work;
    scheduler->has_sent = false;
}

void scheduler_leave(struct scheduler *scheduler) {
    CHECK(scheduler->running < GROUP_COUNT);
    struct group_state *group = &scheduler->groups[scheduler->running];
    uint64_t work = scheduler->work - scheduler->entered;
    group->work += work;
    scheduler->step_background += work;
    scheduler->turn_ended += work;
    uint64_t whole = duration_of_microseconds(SCHEDULER_PAUSE_MICROSECONDS).nanoseconds;
    uint64_t pause =
        scheduler_is_idle(scheduler) || scheduler_is_paced(scheduler, scheduler->running)
            ? IDLE_PAUSE_NANOSECONDS
            : whole * work / slice_of(scheduler, scheduler->running);
    group->is_timed |= scheduler->slice_ends != 0 && !scheduler_goes_on(scheduler) &&
                       may_shrink(scheduler->running) &&
                       instant_reached(scheduler->now, deadlines_next(&group->tasks));
    scheduler->running = GROUP_COUNT;
    scheduler->slice_ends = 0;
    struct duration longest = duration_of_milliseconds(SCHEDULER_PAUSE_MILLISECONDS_MAX);
    group->pause_ends = instant_earlier(
        instant_after(later(group->pause_ends, scheduler->now), (struct duration){pause}),
        instant_after(scheduler->now, longest));
}

bool scheduler_step_is_long(const struct scheduler *scheduler) {
    return scheduler->work - scheduler->step_began >= SCHEDULER_SLICE_MAX;
}

struct instant scheduler_deadline(const struct scheduler *scheduler) {
    struct instant due = INSTANT_NEVER;
    for (uint32_t i = 0; i < GROUP_COUNT; i++) {
        const struct group_state *group = &scheduler->groups[i];
        if ((group->tasks.count | group->debt) == 0)
            continue;
        due = instant_earlier(due, ready_at(group));
        if (delays_writers(group))
            due = instant_earlier(due, sample_due(scheduler));
    }
    return due;
}

void scheduler_check(const struct scheduler *scheduler) {
    CHECK(scheduler->running == GROUP_COUNT && !scheduler_goes_on(scheduler));
    CHECK(scheduler->turn_ended <= scheduler->work);
    CHECK(scheduler->step_began + scheduler->step_background <= scheduler->work);
    uint64_t background = 0;
    for (uint32_t i = 0; i < GROUP_COUNT; i++) {
        const struct group_state *group = &scheduler->groups[i];
        deadlines_check(&group->tasks);
        for (size_t at = 0; at < group->tasks.count; at++)
            CHECK(((const struct task *)group->tasks.heap[at])->group == i);
        CHECK(group->backlog <= BACKLOG_MAX);
        CHECK(group->debt == 0 || !group->states_backlog);
        background += group->work;
    }
    CHECK(background <= scheduler->work);
}
