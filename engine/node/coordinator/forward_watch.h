/* forward_watch: tells a replica that has stopped answering forwarded writes from a distant or busy
 * one, long before the failure detector does.
 *
 *     forwarded     last reply of any kind          overdue
 *     ----|-------------------|--- hedge_after + twice its usual time ---|-- silent, until a reply
 *
 * Its usual time is the median of the last three, so one slow write delays no later hedge. Writes
 * are forwarded to a silent replica only if no other one can take them. A hedge multiplies the
 * work of a write. So if two silent replicas answer after all, none is overdue for a quarter of
 * request_timeout: they may all be only busy.
 *
 *     if (instant_reached(node->now, forward_watch_due(node, member, sent_at)))
 *         forward_watch_give_up(node, member);
 */
#ifndef DUNLIN_NODE_FORWARD_WATCH_H
#define DUNLIN_NODE_FORWARD_WATCH_H

#include "engine/base/units.h"

struct node;

struct forward_watch {
    struct instant heard_at, given_up_at;
    struct instant busy_until; /* It was silent, and has answered after all. */
    /* How long the replica's last forwarded writes took, the latest first. 0: none yet. */
    struct duration times[3];
    bool is_silent;
};

/* The member has replied to any request. */
void forward_watch_hear(struct node *node, uint32_t member);
/* The member has answered a write that was forwarded at this time. */
void forward_watch_time(struct node *node, uint32_t member, struct instant sent_at);
/* When a write that was forwarded at this time is overdue, unless the member is heard before. */
struct instant forward_watch_due(const struct node *node, uint32_t member, struct instant sent_at);
void forward_watch_give_up(struct node *node, uint32_t member);
bool forward_watch_is_silent(const struct node *node, uint32_t member);
/* When a silent member loses its DELs to the next owner. INSTANT_NEVER if it is not silent. */
struct instant forward_watch_lost_from(const struct node *node, uint32_t member);
/* At the beginning of each step. Sets `woke_at` if this node has made no step for so long that the
 * others may have taken it for lost. */
void forward_watch_note_step(struct node *node, struct instant former_step);

#endif
