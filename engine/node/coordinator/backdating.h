/* backdating: before cluster version 14, a delete wins over a concurrent update of its value.
 *
 * SET XX and APPEND store a new value, and the later timestamp wins. So that value is dated right
 * after the one that it replaces, which puts it before a delete that its owner has not seen yet.
 * Replicas refuse very old timestamps, so it is dated back by an eighth of request_timeout at most.
 * Only an update that has read all replicas is dated back, so it never loses to an earlier write.
 * From version 14 on such an update takes a ballot, and client_delete.c has the rule.
 *
 *     backdating_note_clock(node);                     // whenever it is `due`
 *     update.past = backdating_limit(node, request);
 */
#ifndef DUNLIN_NODE_BACKDATING_H
#define DUNLIN_NODE_BACKDATING_H

#include "engine/data/object/causal.h"

struct node;
struct request;

/* The node's clock is sampled, because it may stand still or be set back. */
struct backdating {
    struct timestamp older, newer;
    struct instant due;
};

void backdating_note_clock(struct node *node);
/* For an update whose read has its quorum: whether it waits for the other replicas too. It does so
 * until hedge_after, if it may replace a live value. */
MUST_USE bool backdating_awaits_replicas(const struct node *node, struct request *update);
/* The update may get any later timestamp. 0: it must be dated now. */
struct timestamp backdating_limit(const struct node *node, const struct request *update);
/* A delete skips some ticks, which the updates of a value of the same millisecond take. */
struct timestamp backdating_leave_room(struct node *node, struct timestamp deleted_at);

#endif
