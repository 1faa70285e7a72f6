/* filing: up to which map of the cluster this node's keys are in order: each summed up in the tree
 * of its class (core/key_class.h), and none left of a class that the node has ceased to own while
 * it goes on to own others of the partition.
 *
 * recount.h brings about both. A process that ends meanwhile must begin with it again, so the store
 * has the version as the entry "filed". Where all keys are of one class there is nothing to note.
 *
 *     filing_load(node, saved);
 *     if (!filing_is_done(node)) ...       // all partitions are to be recounted
 *     filing_stage(node);                  // when woken
 */
#ifndef DUNLIN_NODE_FILING_H
#define DUNLIN_NODE_FILING_H

#include "engine/base/bytes.h"

struct node;

void filing_load(struct node *node, struct bytes saved);
bool filing_is_done(const struct node *node);
/* Notes it once it is true. */
void filing_stage(struct node *node);

#endif
