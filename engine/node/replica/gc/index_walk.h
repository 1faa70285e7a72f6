/* index_walk: visits the entries of an index that is ordered by time, in the scheduler's slices.
 * Tombstone GC and expiry each have one.
 *
 *     index    12:00:07 cart   12:00:09 basket   12:00:11 list  |  12:04:31 ...
 *              removed         its object is     next to be     |  not due
 *                              being read        scanned
 *
 * The objects lie all over the store, so most visits wait for a block. One at a time would not keep
 * up with the clients that write them, so many wait side by side.
 *
 *     index_walk_rewind(&walk, from);
 *     index_walk_resume(node, &walk);
 *     if (index_walk_slice(node, &walk)) ...     // in its task; true: the walk has ended
 */
#ifndef DUNLIN_NODE_INDEX_WALK_H
#define DUNLIN_NODE_INDEX_WALK_H

#include "engine/data/entry_key.h"
#include "engine/node/core/scheduler.h"
#include "engine/store/store.h"

struct node;

enum { INDEX_VISITS_MAX = 64 };

struct index_rules {
    enum entry_space space;
    enum task_group group;
    /* The walk ends before the first entry that is not due. */
    bool (*is_due)(struct node *node, uint64_t at);
    /* Called again after any status but STORE_OK. It must not rewind the walk. */
    enum store_status (*visit)(struct node *node, struct bytes name, uint64_t waiter);
};

struct index_visit {
    enum { VISIT_FREE, VISIT_READY, VISIT_WAITS /* for a block, or for room */ } state;
    uint64_t at;
    struct buffer name;
};

struct index_walk {
    struct index_rules rules;
    struct task task;
    bool is_running;
    bool scan_waits;      /* for a block */
    bool scan_has_ended;  /* since the walk was last resumed */
    uint32_t number;      /* Tells the walk's waiters from those before the last rewind. */
    struct buffer cursor; /* the last entry that a visit was given; empty: none */
    uint64_t reached;     /* the time of that one */
    uint64_t ended_at;    /* the time of the first entry that was not due; UINT64_MAX: none */
    struct index_visit visits[INDEX_VISITS_MAX];
};

void index_walk_init(struct index_walk *walk, struct index_rules rules, uint32_t timer_kind);
void index_walk_deinit(struct index_walk *walk);
/* Gives up the visits under way. The walk goes on with the entries from this time. */
void index_walk_rewind(struct index_walk *walk, uint64_t from);
/* May be called while the walk runs, because more entries may be due. */
void index_walk_resume(struct node *node, struct index_walk *walk);
/* True when the walk has ended: every entry that is due has been visited. */
MUST_USE bool index_walk_slice(struct node *node, struct index_walk *walk);
/* A block has come, or there may be room. Waiters of other walks are ignored. */
void index_walk_wake(struct node *node, struct index_walk *walk, uint64_t waiter);

/* Whether the walk would miss an entry of this name that is written now. */
bool index_walk_has_passed(const struct node *node, const struct index_walk *walk,
                           struct bytes name);
/* No entry that is still to be visited is earlier. */
uint64_t index_walk_earliest(const struct index_walk *walk);
void index_walk_check(const struct index_walk *walk);

#endif
