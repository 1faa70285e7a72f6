/* orphan_hints: passes on the hints that this node keeps for members that have been removed,
 * those that a leaving node has transferred here (hint_transfer.h), and those of leftover_hints.h.
 *
 *     hint for a removed member --> a hint for each owner of its key --> removed here
 *
 * A move does not wait until every such hint is gone, and an old disk may bring some back. Each may
 * be the last copy of a write. Until it is passed on it is counted under this node's own index
 * (replica/hints.h), so it holds back tombstone GC and moves as any other hint does. The new hints
 * precede the removal in the log, so no crash loses both.
 */
#ifndef DUNLIN_NODE_ORPHAN_HINTS_H
#define DUNLIN_NODE_ORPHAN_HINTS_H

#include "engine/base/bytes.h"
#include "engine/node/core/scheduler.h"

struct node;

struct orphan_hints {
    struct task task;
    uint32_t pass;        /* Tells this pass's waiter from those of earlier passes. */
    struct buffer cursor; /* the key of the hint at hand, or where to look for the next */
    struct buffer object; /* of the hint at hand; empty when there is none */
    uint64_t map;         /* the version by which `owners_done` counts */
    uint32_t owners_done; /* Number of the key's owners that have the object, or a hint of it. */
    bool must_repeat;     /* hints have come during the pass, and may lie before the cursor */
};

void orphan_hints_init(struct node *node);
void orphan_hints_deinit(struct orphan_hints *orphans);
/* A member has been removed, and its hints may lie before the cursor. */
void orphan_hints_restart(struct orphan_hints *orphans);
void orphan_hints_look(struct node *node);
/* The task's slice has begun, or a block has come. */
void orphan_hints_continue(struct node *node);

#endif
