/* scrub_bookmark: how far a long scrub has come, or when it ended, for the next process.
 *
 * A pass over a terabyte takes days, so a start must neither repeat it nor lose it. The entry is
 * only advice: without it the node scrubs everything. So it is no node record, for which the start
 * would wait. docs/formats/node_state.md has its bytes.
 *
 *     scrub_bookmark_write(node, &bookmark);
 *     if (scrub_bookmark_read(node, waiter, &bookmark) == STORE_OK) ...
 */
#ifndef DUNLIN_NODE_SCRUB_BOOKMARK_H
#define DUNLIN_NODE_SCRUB_BOOKMARK_H

#include "engine/store/store.h"

struct node;

/* The position is that of struct scrub. With nothing left, the pass has ended at `written`. */
struct scrub_bookmark {
    struct wall_time written;
    uint32_t partition, left;
    uint64_t table;
};

/* A store without room keeps the former bookmark. */
void scrub_bookmark_write(struct node *node, const struct scrub_bookmark *bookmark);
/* A bookmark from another program or from the future gives STORE_ABSENT, so an upgrade begins a
 * scrub. */
MUST_USE enum store_status scrub_bookmark_read(struct node *node, uint64_t waiter,
                                               struct scrub_bookmark *bookmark);

#endif
