/* member_health: how healthy each member is, as far as this node knows (core/health.h).
 *
 * Gossip says who answers, and a sick member tells its ailment in its notices (slow_members.h). A
 * node judges itself by what it has last told, so that no two nodes step aside for each other.
 *
 *     member_health_beat(node);                        // with each heartbeat
 *     if (member_health(node, member) < HEALTH_SLOW) ...
 */
#ifndef DUNLIN_NODE_MEMBER_HEALTH_H
#define DUNLIN_NODE_MEMBER_HEALTH_H

#include "engine/base/event.h"
#include "engine/node/core/health.h"

struct node;

/* The health of one member, which may be this node. */
struct health_record {
    enum health told; /* HEALTH_NONE: it has told of no ailment */
    struct instant seen_at;
};

void member_health_beat(struct node *node);
void member_health_hear(struct node *node, uint32_t member, enum health told);
enum health member_health(const struct node *node, uint32_t member);
/* The same for a node that has no quorum because it is cut off. Those that it has lost with the
 * majority may serve, and those that it still reaches do not. */
enum health member_health_when_cut_off(const struct node *node, uint32_t member, bool answers);
/* Whether this node reaches fewer than half of the members. */
bool member_health_is_minority(const struct node *node);
/* Whether a member of this node's data centre is healthier than this node. */
bool member_health_finds_better(const struct node *node);
/* The member has shown that it runs, so its link, floor and map should be here within that time. */
void member_health_expect(struct node *node, uint32_t member, struct duration within);

#endif
