#include "engine/node/replica/readiness.h"

#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

static bool leaves(const struct node *node) {
    return member_parting(node, node->self) != MEMBER_STAYS;
}

/* The next owners may lack writes from before the move, so hints that may have those are delivered
 * first. Later writes needed the next owners, and under load their hints never cease to come.
 *
 * A leaving node must not take any hint along. It accepts none in the joint phase, so it waits for
 * the rest there. For a member that is down it waits earlier, while that can still be removed. */
static bool must_deliver(struct node *node, uint32_t member) {
    if (!hints_are_kept(node, member))
        return false;
    if (member_parting(node, member) != MEMBER_STAYS)
        return hints_are_old(node, member);
    if (!peer_is_usable(node, member))
        return leaves(node);
    return hints_have_backlog(node, member) || (leaves(node) && node->moving.phase == MOVING_JOINT);
}

/* The first member whose hints the move waits for; MEMBER_NONE when there is none. */
static uint32_t find_awaited_hints(struct node *node) {
    if (node->moving.phase == MOVING_NOT || node->config.handoff_interval.nanoseconds == 0)
        return MEMBER_NONE;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (must_deliver(node, member))
            return member;
    }
    return MEMBER_NONE;
}

/* Nobody waits for partitions that a leaving node lacks. It does compare those that it has: the
 * others may have skipped it while it was away. */
static uint32_t count_partitions(const struct node *node) {
    return leaves(node) ? held_count_to_compare(node) - node->replica->held.missing
                        : held_left(node);
}

static bool awaits_disk(const struct node *node) {
    return !leaves(node) && held_awaits_disk(node);
}

uint32_t readiness_count_left(struct node *node) {
    return count_partitions(node) + awaits_disk(node) + (find_awaited_hints(node) != MEMBER_NONE) +
           leavers_count_unseen(node);
}

static void append_count(struct buffer *to, uint64_t count, const char *noun) {
    text_append_u64(to, count);
    text_append(to, noun);
    text_append(to, count == 1 ? "" : "s");
}

static void explain_partitions(const struct node *node, struct buffer *to) {
    text_append(to, "has yet to get or compare ");
    append_count(to, leaves(node) ? count_partitions(node) : held_count_to_compare(node),
                 " partition");
    if (node->config.anti_entropy_interval.nanoseconds == 0)
        text_append(to, " with anti_entropy_interval: 0");
}

static void explain_hints(struct node *node, uint32_t member, struct buffer *to) {
    bool stays = member_parting(node, member) == MEMBER_STAYS;
    text_append(to, stays ? "has yet to deliver " : "has yet to pass on ");
    append_count(to, node->replica->hints.members[member].count, " hint");
    text_append(to, " for ");
    text_append_quoted(to, node->members[member].name, NODE_NAME_MAX);
    if (stays && !peer_is_usable(node, member))
        text_append(to, " (which it does not reach)");
}

void readiness_explain(struct node *node, struct buffer *to) {
    if (node->moving.phase == MOVING_NOT)
        return;
    uint32_t member = find_awaited_hints(node);
    if (node->map_durable < node->map)
        text_append(to, "has yet to write the cluster map to its disk");
    else if (node->moving.phase == MOVING_JOINT && !leaves(node))
        return; /* it only has to know the map */
    else if (count_partitions(node) > 0)
        explain_partitions(node, to);
    else if (member != MEMBER_NONE)
        explain_hints(node, member, to);
    else if (awaits_disk(node))
        text_append(to, "has yet to sync what it got to its disk");
    else if (leavers_count_unseen(node) > 0)
        text_append(to, "has not seen a leaving node since its start");
}
