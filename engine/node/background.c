#include "engine/node/background.h"

#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_groups.h"
#include "engine/store/store_threads.h"

enum { PATIENCE_SECONDS_MIN = 1, PATIENCE_SECONDS_MAX = 60 };

/* Sessions, and with them dead keys to remove, come once in an interval. Each lot should be done
 * before the next. */
static struct duration patience_of(const struct node_config *config) {
    struct duration least = duration_of_seconds(PATIENCE_SECONDS_MIN);
    struct duration most = duration_of_seconds(PATIENCE_SECONDS_MAX);
    struct duration interval = config->anti_entropy_interval;
    if (interval.nanoseconds == 0 || interval.nanoseconds > most.nanoseconds)
        return most;
    return interval.nanoseconds < least.nanoseconds ? least : interval;
}

void background_init(struct node *node) {
    scheduler_init(&node->scheduler,
                   (struct scheduler_config){.patience = patience_of(&node->config),
                                             .repair_rate = node->config.repair_rate});
    for (uint32_t job = STORE_JOB_FLUSH; job <= STORE_JOB_COMPACTION; job++)
        node->store_tasks[job].timer = (struct deadline){.kind = TASK_STORE, .owner = job};
    store_leave_jobs_to_owner(node->store);
    if (node->config.takes_jobs)
        store_merge_in_jobs(node->store);
}

static bool yields_to_requests(const struct node *node, enum store_job job) {
    return job == STORE_JOB_COMPACTION && store_may_delay_compaction(node->store);
}

static void follow_job(struct node *node, enum store_job job, enum task_group group) {
    static_assert((int)STORE_BACKLOG_FULL == (int)BACKLOG_FULL, "both count alike");
    scheduler_state_backlog(&node->scheduler, group, store_job_backlog(node->store, job));
    struct instant due = store_job_due(node->store, job);
    if (!instant_before(due, INSTANT_NEVER))
        return;
    struct instant turn = scheduler_bulk_due(&node->scheduler, BULK_GATHERING);
    if (instant_before(due, turn) && yields_to_requests(node, job))
        due = turn;
    scheduler_wake_at(&node->scheduler, &node->store_tasks[job], group, due);
}

void background_follow_store(struct node *node) {
    follow_job(node, STORE_JOB_FLUSH, GROUP_FLUSH);
    follow_job(node, STORE_JOB_COMPACTION, GROUP_COMPACTION);
}

/* Compaction reads as much as it writes. */
static void run_job(struct node *node, enum store_job job) {
    uint64_t bytes = scheduler_slice_left(&node->scheduler) / (job == STORE_JOB_FLUSH ? 1 : 2);
    uint64_t worked = store_job_run(node->store, job, bytes, node->now, node->effects);
    scheduler_count(&node->scheduler, worked);
    if (yields_to_requests(node, job))
        scheduler_note_bulk(&node->scheduler, BULK_GATHERING, worked / 2);
}

static void run_slice(struct node *node, const struct task *task) {
    uint32_t member = (uint32_t)task->timer.owner;
    switch ((enum task_kind)task->timer.kind) {
    case TASK_STORE:
        run_job(node, (enum store_job)task->timer.owner);
        break;
    case TASK_EXPIRY:
        expiry_continue(node);
        break;
    case TASK_HINT_SHEDDING:
        hint_shedding_continue(node);
        break;
    case TASK_TOMBSTONES:
        reaper_continue(node);
        break;
    case TASK_HANDOFF:
        handoff_continue(node, member);
        break;
    case TASK_LEFTOVER_HINTS:
        leftover_hints_continue(node);
        break;
    case TASK_ORPHAN_HINTS:
        orphan_hints_continue(node);
        break;
    case TASK_HINT_TRANSFER:
        hint_transfer_continue(node);
        break;
    case TASK_EXCHANGE:
        exchange_continue(node, member);
        break;
    case TASK_TREE_REPLY:
        tree_reply_continue(node, member);
        break;
    case TASK_SCRUB:
        scrub_continue(node, (enum scrub_lane)task->timer.owner);
        break;
    case TASK_SET_ASIDE:
        set_aside_continue(node);
        break;
    case TASK_BACKUP:
        module_wake(node, MODULE_ADMIN);
        break;
    case TASK_DATABASE_COUNTS:
        database_counts_continue(node);
        break;
    case TASK_HEALING:
        healing_continue(node);
        break;
    }
}

void background_run(struct node *node) {
    const struct task *task;
    while ((task = scheduler_next(&node->scheduler)) != NULL) {
        run_slice(node, task);
        scheduler_leave(&node->scheduler);
    }
}
