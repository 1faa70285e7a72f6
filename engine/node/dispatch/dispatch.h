/* dispatch: finds the module that an operation or a waiting request belongs to.
 *
 *     node_submit() --+--> coordinator   get, put, update     \  one pool of requests
 *                     +--> listing       scan, list           /
 *                     '--> admin         checkpoint, backup, map, probe
 */
#ifndef DUNLIN_NODE_DISPATCH_H
#define DUNLIN_NODE_DISPATCH_H

#include <stdint.h>

struct node;

/* The member's link closed. */
void dispatch_member_lost(struct node *node, uint32_t member);
/* A block has come, or there is room in the store. A request that is gone is not missed. */
void dispatch_wake(struct node *node, uint64_t number);
void dispatch_on_timer(struct node *node, uint64_t number);
/* The store is to be closed: all requests have had their time. */
void dispatch_end_all(struct node *node);
/* The store has failed. */
void dispatch_fail_all(struct node *node);

#endif
