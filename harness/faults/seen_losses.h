/* seen_losses: what a node reported when the operator looked, to judge its acceptances by.
 *
 * This goes by what `dunlin cluster status` reads, and not by the node's own description, which
 * the node compares for itself (engine/node/repair/acceptance.h).
 *
 *     seen_losses_take(&seen, node, started_at);
 *     const char *unseen = seen_losses_miss(&seen, node, started_at, hit);
 */
#ifndef DUNLIN_HARNESS_SEEN_LOSSES_H
#define DUNLIN_HARNESS_SEEN_LOSSES_H

#include "engine/base/list.h"
#include "engine/base/mark.h"
#include "engine/base/units.h"

struct node;

struct seen_range {
    uint64_t member; /* its id */
    uint32_t partition;
    uint32_t keyspaces; /* incomplete; of the node itself, with a loss or a bad block */
};

struct seen_block {
    uint64_t file, offset;
};

/* The zero value has seen nothing. */
struct seen_losses {
    struct instant started_at; /* the node's process */
    uint64_t last_damage;
    LIST_OF(struct seen_range) incomplete;
    LIST_OF(struct seen_block) blocks;
};

void seen_losses_take(struct seen_losses *seen, const struct node *node, struct instant started_at);
void seen_losses_deinit(struct seen_losses *seen);
/* What the node has given up at this mark although it was not seen, in words. Null: nothing. */
const char *seen_losses_miss(const struct seen_losses *seen, const struct node *node,
                             struct instant started_at, const struct mark_hit *hit);

#endif
