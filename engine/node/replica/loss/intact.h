/* intact: the record by which a life tells the next one that it has lost no acknowledged write.
 *
 *     the last life                           the next one
 *     stopped in order, or synced each write  goes on with that life's doubts, and has no new ones
 *     ended otherwise                         doubts every peer (trust.h, hint_doubts.h)
 *
 * Doubts are handed on, or an orderly restart would hide the power failure before it. With
 * `sync: always` the record must be true whenever the process dies: a new doubt is written at once,
 * and the end of one some seconds later.
 *
 * The record names its incarnation, so a life that writes none voids it.
 *
 *     intact_load(node, saved, last_incarnation);      // at the start, once the members are known
 *     intact_note_stop(node);
(void)replica_save_records(node);                          // just before the store is closed
 */
#ifndef DUNLIN_NODE_INTACT_H
#define DUNLIN_NODE_INTACT_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct node;

struct intact {
    uint64_t digest;          /* of the body that was staged last */
    struct instant looked_at; /* when that was last compared with the present doubts */
};

/* `saved` is empty when there is no record. */
void intact_load(struct node *node, struct bytes saved, uint64_t last_incarnation);
/* The node has another incarnation, a new doubt, or a higher cluster version. */
void intact_renew(struct node *node);
void intact_on_heartbeat(struct node *node);
/* No write may be acknowledged after this. */
void intact_note_stop(struct node *node);

#endif
