/* A forwarded SET or DEL whose replica falls silent goes to the next one too, with the same
 * timestamp, and the first success answers the client.
 *
 * The silent replica may mint its copy at any later time. That does no harm: the copy has the
 * timestamp that it was sent with, so whatever hides the other copy hides it too. */
#include "engine/node/coordinator/coordinator_internal.h"

/* The last replica that was asked and has not answered. */
static uint32_t find_awaited(const struct request *request) {
    uint32_t i = request->slot_count;
    while (i > 0 && request->slots[i - 1].state != SLOT_ASKED)
        i--;
    return i == 0 ? MEMBER_NONE : request->slots[i - 1].member;
}

void coordinator_hand_watch(struct node *node, struct request *request) {
    struct instant due = forward_watch_due(node, find_awaited(request), request->handed_at);
    if (instant_before(due, node->now))
        due = node->now;
    deadlines_set(&node->deadlines, &request->timer, instant_earlier(due, request->expires));
}

void coordinator_hand_hedge(struct node *node, struct request *request) {
    uint32_t member = find_awaited(request);
    if (member == MEMBER_NONE)
        return;
    if (!instant_reached(node->now, forward_watch_due(node, member, request->handed_at))) {
        coordinator_hand_watch(node, request);
        return;
    }
    forward_watch_give_up(node, member);
    if (request->blind && coordinator_hand_finds_reader(node, request, request->slot_count))
        (void)coordinator_hand_on(node, request);
}
