/* filing: up to which map of the cluster this node's keys are in order: each summed up in the tree
 * of its class (core/key_class.h), and none left of a class that the node has ceased to own while
 * it goes on to own others of the partition.
 *
 * recount.h brings about both. The next process must finish what one has left, so the record
 * "filed" has the version, and during a long recount the partitions that are left. Where all keys
 * are of one class there is nothing to note.
 *
 *     filing_load(node, saved);
 *     if (!filing_is_done(node)) ...       // recount where filing_was_left()
 *     filing_stage(node);                  // when woken
 */
#ifndef DUNLIN_NODE_FILING_H
#define DUNLIN_NODE_FILING_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct node;

struct filing_progress {
    uint64_t map;            /* Under this one, only the partitions in `left` were out of order. */
    struct buffer left;      /* It has a bit for each, or is empty if no progress is saved. */
    struct instant saves_at; /* It is 0 while no recount runs. */
};

void filing_load(struct node *node, struct bytes saved);
bool filing_is_done(const struct node *node);
/* At the start: whether the last process may have left the partition out of order. */
bool filing_was_left(const struct node *node, uint32_t partition);
/* At the start: whether the last process has saved progress under the present map. */
bool filing_has_progress(const struct node *node);
/* Notes the progress, and the end. */
void filing_stage(struct node *node);

#endif
