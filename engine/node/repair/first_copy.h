/* first_copy: a node that gets a partition fetches it from one current owner. Other sessions about
 * that partition come afterwards, or keys would travel twice.
 *
 * Another next owner has only a part of it, which would come again with the whole tree. And an
 * owner that must compare during the move would push the keys that are being fetched.
 *
 *     if (first_copy_comes_before(node, partition, member)) ...    // leave it out for now
 */
#ifndef DUNLIN_NODE_FIRST_COPY_H
#define DUNLIN_NODE_FIRST_COPY_H

#include "engine/base/bytes.h"

struct node;

/* This node has yet to compare the partition with any current owner. */
bool first_copy_is_missing(const struct node *node, uint16_t partition);
/* Whether the node still lacks its first copy, and the member is no current owner. */
bool first_copy_comes_before(const struct node *node, uint16_t partition, uint32_t member);
/* Whether this node may refuse questions about such partitions. A refusal fails a whole session, so
 * it is only for a node that owes nobody a first copy: else two could wait for each other. */
bool first_copy_may_refuse(const struct node *node);

#endif
