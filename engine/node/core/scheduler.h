/* scheduler: decides when background work runs, and for how long.
 *
 *     backlog of a group    its slice          pause after it     writers
 *     0                     64 KiB of work     1 ms               are not slowed
 *     up to BACKLOG_FULL    up to 512 KiB      1 ms               are not slowed
 *     beyond                512 KiB            1 ms               pay more and more for each write
 *     any, on an idle node  512 KiB            none
 *
 * Work is counted, because the engine has no clock: the bytes that are read and written, and a
 * fixed number for each entry and each block. A slice that does less has a shorter pause.
 *
 * On a slow processor such slices would hold requests up. The next step shows how long a slice has
 * taken, so after two slow ones those of expiry and tombstone GC shrink to take 2 to 16 ms.
 *
 * The store states the backlogs of flush and compaction. Any other backlog grows while its group is
 * busy and shrinks while it is not, so the share settles where the group is busy half of the time.
 *
 * Slices run in steps for a timeout, because the host reads its sockets between two of these. Only
 * when requests leave no room for timeouts do their own steps run slices.
 *
 *     scheduler_wake(scheduler, &task, GROUP_HINTS);         // it has work
 *
 *     while ((task = scheduler_next(scheduler)) != NULL) {   // in every step
 *         do { ... scheduler_count(scheduler, work); } while (scheduler_goes_on(scheduler));
 *         scheduler_leave(scheduler);
 *     }
 *
 * Source: ScyllaDB's scheduling groups and backlog controllers, for shares that follow a backlog.
 */
#ifndef DUNLIN_NODE_SCHEDULER_H
#define DUNLIN_NODE_SCHEDULER_H

#include "engine/base/check.h"
#include "engine/base/deadlines.h"
#include "engine/node/core/bulk_rate.h"

#define TASK_GROUPS(X)                                                                             \
    X(FLUSH, "flush")                                                                              \
    X(COMPACTION, "compaction")                                                                    \
    X(EXPIRY, "expiry")                                                                            \
    X(TOMBSTONES, "tombstone_gc")                                                                  \
    X(HINTS, "hints")                                                                              \
    X(ANTI_ENTROPY, "anti_entropy")                                                                \
    X(STREAMING, "streaming")
#define TASK_GROUP_AS_ENUMERATOR(name, text) GROUP_##name,
enum task_group { TASK_GROUPS(TASK_GROUP_AS_ENUMERATOR) GROUP_COUNT };
#undef TASK_GROUP_AS_ENUMERATOR

enum {
    SCHEDULER_ENTRY_WORK = 1 << 10, /* to find or write an entry, beside its bytes */
    SCHEDULER_SCAN_WORK = 128,      /* to go on to the next one */
    SCHEDULER_BLOCK_WORK = 4 << 10, /* to have a block read */
    SCHEDULER_SLICE_MIN = 64 << 10,
    SCHEDULER_SLICE_MAX = 512 << 10,
    SCHEDULER_SLICE_MICROSECONDS = 2000,    /* that the smallest slice may take */
    SCHEDULER_SHRINKING_MAX = 32,           /* Slices keep one in so many of their work. */
    SCHEDULER_PAUSE_MICROSECONDS = 1000,    /* after a whole slice */
    SCHEDULER_PAUSE_MILLISECONDS_MAX = 100, /* After a slice that a huge entry has made longer. */
    SCHEDULER_FOREGROUND_MAX = 256 << 10,   /* of requests' work without a chance for a slice */
    SCHEDULER_IDLE_MILLISECONDS = 1000,     /* without a request */
    SCHEDULER_SAMPLE_MILLISECONDS = 10,     /* between two looks at the backlogs */
    SCHEDULER_WRITES_AHEAD = 64,            /* removals that slowed writers may owe */
    SCHEDULER_PIECE_BYTES = 32 << 10,       /* what a repair sends at once beside requests */
    BACKLOG_FULL = 1000,                    /* the group has its largest share */
    BACKLOG_MAX = 2 * BACKLOG_FULL,         /* a write costs two removals */
};

/* Lives in its owner, like a timer. `timer.kind` and `timer.owner` say what is to go on. */
struct task {
    struct deadline timer; /* first */
    enum task_group group;
};

struct group_state {
    struct deadlines tasks;
    struct instant pause_ends;
    uint32_t backlog;
    /* The group's owner states the backlog, so the scheduler does not measure it. */
    bool states_backlog;
    bool waits_for_disk; /* The group counts as busy although no task is due. */
    bool was_busy;       /* at the last sample */
    struct duration behind;
    uint64_t debt; /* of writers, in thousandths of a removal */
    uint64_t work; /* in all */
    /* Nanoseconds for each KiB of work, of the last two slices that were timed. */
    uint64_t costs[2];
    bool is_timed; /* In this step it has used up a slice, and has more to do. */
};

struct scheduler_config {
    struct duration patience; /* a group that is busy for so long has a full backlog */
    uint64_t repair_rate;     /* bytes a second; 0: no limit; or SETTING_AUTO */
};

struct scheduler {
    struct scheduler_config config;
    struct group_state groups[GROUP_COUNT];
    struct instant now, idle_from, sampled_at;

    /* Readings of `work`, which only grows. */
    uint64_t work, step_began, turn_ended, entered, slice_ends;
    uint64_t step_background;
    bool is_turn;            /* this step may run slices */
    enum task_group running; /* GROUP_COUNT: none */

    struct bulk_rate bulk;
    struct instant piece_due; /* when the next piece of a repair may go */
    uint64_t rate;            /* of repairs with a limit, in bytes a second; 0: the least */
    bool has_sent;            /* a piece, in this slice */
    bool is_overdrawn;        /* `piece_due` makes up for more than a usual piece */
    uint64_t writes_delayed;
};

void scheduler_init(struct scheduler *scheduler, struct scheduler_config config);
void scheduler_deinit(struct scheduler *scheduler);
const char *task_group_name(enum task_group group);

/* --- for tasks */

/* The task runs once, not before `due`. If it was woken already, the earlier time counts. */
void scheduler_wake_at(struct scheduler *scheduler, struct task *task, enum task_group group,
                       struct instant due);
void scheduler_wake(struct scheduler *scheduler, struct task *task, enum task_group group);
void scheduler_cancel(struct scheduler *scheduler, struct task *task);
static inline bool task_is_woken(const struct task *task) {
    return task->timer.position != 0;
}
/* False when the slice is used up, and outside a slice. A task asks after each entry, so that it
 * always gets on by one. */
static inline bool scheduler_goes_on(const struct scheduler *scheduler) {
    return scheduler->work < scheduler->slice_ends;
}
static inline uint64_t scheduler_slice_left(const struct scheduler *scheduler) {
    return scheduler_goes_on(scheduler) ? scheduler->slice_ends - scheduler->work : 0;
}
/* For a task or for a request. */
static inline void scheduler_count(struct scheduler *scheduler, uint64_t work) {
    scheduler->work += work;
}

/* --- for the step */

/* `asked_at`: when the last request came; 0: none has. */
void scheduler_begin_step(struct scheduler *scheduler, struct instant now, struct instant asked_at,
                          bool is_timeout);
/* Begins the slice of the task that has waited longest. Null when this step runs no more. */
struct task *scheduler_next(struct scheduler *scheduler);
/* Charges what follows to the group, without a slice: a block has come that must be used now. */
void scheduler_enter(struct scheduler *scheduler, enum task_group group);
void scheduler_leave(struct scheduler *scheduler);
/* Whether this step has done as much as the largest slice, in all. */
bool scheduler_step_is_long(const struct scheduler *scheduler);
struct instant scheduler_deadline(const struct scheduler *scheduler);

/* --- backlogs, and writers */

void scheduler_state_backlog(struct scheduler *scheduler, enum task_group group, uint32_t backlog);
void scheduler_note_disk_wait(struct scheduler *scheduler, enum task_group group, bool waits);
/* False: a write that adds to this group's work must wait until the group has removed more. One
 * goes through at each sample in any case. */
MUST_USE bool scheduler_admits(struct scheduler *scheduler, enum task_group group);
void scheduler_note_added(struct scheduler *scheduler, enum task_group group);
void scheduler_note_removed(struct scheduler *scheduler, enum task_group group);

/* --- scheduler_rate.c: work that yields to requests */

/* Whether bulk_rate.h paces the group, which then needs neither pauses nor long slices. */
bool scheduler_is_paced(const struct scheduler *scheduler, enum task_group group);
/* When the work may go on. An idle node holds nothing back. */
struct instant scheduler_bulk_due(const struct scheduler *scheduler, enum bulk_work work);
void scheduler_note_bulk(struct scheduler *scheduler, enum bulk_work work, uint64_t bytes);

/* True: not yet. The task is woken when the next piece may go. */
MUST_USE bool scheduler_delays_piece(struct scheduler *scheduler, struct task *task,
                                     enum task_group group);
void scheduler_note_piece(struct scheduler *scheduler, uint64_t bytes);
/* A peer is asked for a piece of so many bytes. */
void scheduler_note_question(struct scheduler *scheduler, uint64_t bytes);
/* Whether the task waits for a set rate. */
bool scheduler_holds_back(const struct scheduler *scheduler, const struct task *task);
/* An answer has had so many bytes. A set rate counts those beyond the piece of its question. */
void scheduler_note_excess(struct scheduler *scheduler, uint64_t bytes);
/* Whether large values have gone beyond a set rate, which has yet to make up for them. */
bool scheduler_is_overdrawn(const struct scheduler *scheduler);
/* Whether a peer that owes `asked` pages of about this size may be asked for one more. */
bool scheduler_may_ask_ahead(const struct scheduler *scheduler, uint32_t asked,
                             uint64_t page_bytes);
/* How large the next piece may be, where so much is welcome. */
uint64_t scheduler_piece(const struct scheduler *scheduler, uint64_t welcome);

/* How many bytes may be under way from a peer whose quickest answer took so long, where so many are
 * welcome. */
uint64_t scheduler_window(const struct scheduler *scheduler, uint64_t welcome,
                          struct duration round_trip);

/* Between two steps. */
void scheduler_check(const struct scheduler *scheduler);

/* --- shared by the files of this module */

static inline bool scheduler_is_idle(const struct scheduler *scheduler) {
    return instant_reached(scheduler->now, scheduler->idle_from);
}
/* A task that was due at `due` runs, so long after it could have. */
void scheduler_adapt_rate(struct scheduler *scheduler, struct instant due, struct duration late);

#endif
