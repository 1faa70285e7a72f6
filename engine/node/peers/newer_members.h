/* newer_members: a node that starts waits for members of which its disk knows nothing.
 *
 * A snapshot from before a join has an old cluster map. Its node cannot ask the members that have
 * joined since, and they may be the only ones that remember more. So they must find it:
 *
 *     n1, on the snapshot    starts -- waits -------- takes the map --- dials all --- serves
 *     n4, which has joined   dials ---- dials ---- dials, and is asked for its map
 *
 * A few members dial a lost one twice in each reconnect_after, and never back off. The wait is long
 * enough for that. It ends at once when a member that has ended its own wait lets the node in,
 * because that member has the newest map. So a restart beside running members costs no time.
 *
 *     newer_members_begin(node);                     // the node has recovered
 *     if (newer_members_are_awaited(node)) ...       // it serves nothing, and concludes nothing
 */
#ifndef DUNLIN_NODE_NEWER_MEMBERS_H
#define DUNLIN_NODE_NEWER_MEMBERS_H

#include "engine/base/deadlines.h"

struct node;

struct newer_members {
    struct instant until; /* They have dialled by then. Zero: this node's map is the newest. */
    struct deadline timer;
    bool are_awaited;
};

void newer_members_begin(struct node *node);
/* A member has let this node in. `is_unsure` is what newer_members_may_exist() has said there. */
void newer_members_hear(struct node *node, bool is_unsure);
/* True once, when the wait has just ended. */
bool newer_members_end_wait(struct node *node);
bool newer_members_are_awaited(const struct node *node);
/* Whether this node must tell the member that its own map may be an old one. */
bool newer_members_may_exist(const struct node *node, uint32_t member);

#endif
