/* closing: holds reads back until this replica has closed the old protocol (core/changeover.h).
 *
 *     if (closing_holds_back(node, &place, waiter)) ...     // the waiter is woken later
 *     replica_release_held(node);                           // when a map has become durable
 */
#ifndef DUNLIN_NODE_CLOSING_H
#define DUNLIN_NODE_CLOSING_H

#include "engine/base/list.h"
#include "engine/node/core/changeover.h"

struct node;
struct placement;

struct closing {
    uint32_t last_rounds;
};

/* Whether some keyspace is in its changeover. */
bool closing_has_begun(const struct node *node);
enum changeover_stage closing_stage(const struct node *node, const struct placement *place);
MUST_USE bool closing_holds_back(struct node *node, const struct placement *place, uint64_t waiter);
/* A round has outlasted its keyspace's consensus. Its end must be told too. */
void closing_await_round(struct node *node);
void closing_end_round(struct node *node);

#endif
