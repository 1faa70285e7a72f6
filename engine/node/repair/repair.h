/* repair: brings back to a replica what it has missed or lost.
 *
 *     handoff.h        hints kept for a member that was away are delivered
 *     orphan_hints.h   those for a member that was removed go to the present owners
 *     leftover_hints.h keys that have moved away without this directory go there too
 *     hint_transfer.h  a leaving node copies them to a member with room, if a disk is full
 *     anti_entropy.h   two replicas compare their trees and merge what differs
 *     filling.h        how far a node has come that gets whole partitions
 *     healing.h        what this node's disk has lost is counted anew, and comes back by exchanges
 *
 * Read repair is part of a read: coordinator/read_repair.c.
 */
#ifndef DUNLIN_NODE_REPAIR_H
#define DUNLIN_NODE_REPAIR_H

#include "engine/node/repair/acceptance.h"
#include "engine/node/repair/anti_entropy.h"
#include "engine/node/repair/filling.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/repair/healing.h"
#include "engine/node/repair/hints/hint_relay.h"
#include "engine/node/repair/hints/hint_transfer.h"
#include "engine/node/repair/hints/leftover_hints.h"
#include "engine/node/repair/hints/orphan_hints.h"
#include "engine/node/repair/losses.h"
#include "engine/node/repair/session_progress.h"
#include "engine/node/repair/tree_reply.h"

/* What is under way with one other member. */
struct partner {
    struct handoff handoff;
    struct exchange exchange; /* that this node has begun */
    struct tree_reply reply;  /* to the one that the member has begun */
};

struct repair {
    struct partner **partners; /* by member; the one at self is unused, null: it has gone */
    struct orphan_hints orphans;
    struct leftover_hints leftover_hints;
    struct hint_transfer transfer;
    struct healing healing;
    struct losses losses;
    struct filling filling;
    struct instant backlog_until; /* hint_relay_note_backlog() */
};

void repair_init(struct node *node);
void repair_deinit(struct node *node);
/* Partitions have other owners, or get others next. `heirs_stay`: those who were to take over do so
 * now, and have all hints that were passed on. */
void repair_owners_changed(struct node *node, bool heirs_stay);
/* Any other new map: a member may leave or stay without a change of owners. */
void repair_members_changed(struct node *node);
void repair_add_member(struct node *node, uint32_t member);
/* After its links have gone: nothing is under way with it. */
void repair_remove_member(struct node *node, uint32_t member);

/* Between two steps. */
void repair_check(const struct node *node);

#endif
