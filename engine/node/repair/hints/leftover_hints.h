/* leftover_hints: turns keys that have moved away without this directory into hints.
 *
 *     a leftover (replica/leftovers.h) --> an orphan hint --> a hint for each replica of its key
 *
 * The replicas merge such a value, or set it aside if they take it for deleted. The hints precede
 * the removal of the keys in the log, so no crash loses both. They stay within limits.hints.
 * A node that delivers no hints (handoff_interval: 0) sets the values aside itself.
 */
#ifndef DUNLIN_NODE_LEFTOVER_HINTS_H
#define DUNLIN_NODE_LEFTOVER_HINTS_H

#include "engine/base/bytes.h"
#include "engine/node/core/scheduler.h"

struct node;

/* Tells this module's waiter from that of orphan_hints.h. */
enum { LEFTOVER_HINTS_PLACE = 0 };

struct leftover_hints {
    struct task task;
    uint64_t map; /* The walk goes by this version. 0: no partition is at hand. */
    uint16_t partition;
    struct buffer cursor; /* the entry at hand, or the last one that is done */
    struct buffer object; /* of the entry at hand; empty when there is none */
};

void leftover_hints_init(struct node *node);
void leftover_hints_deinit(struct leftover_hints *walk);
void leftover_hints_look(struct node *node);
/* The task's slice has begun, or a block has come. */
void leftover_hints_continue(struct node *node);

#endif
