/* A forwarded SET or DEL whose replica falls silent goes to the next one too, with the same
 * timestamp, and the first success answers the client.
 *
 * The silent replica must not mint the write after that: its copy would supersede writes that wait
 * for their second round, and take their later timestamp. So the hedge waits until a paused replica
 * is sure to refuse the write (standstill.h). Later writes avoid the replica much sooner.
 *
 * If it had minted the write before, that has two dots. Whatever hides one hides the other, but
 * only while their timestamps are equal. So the write gets a later timestamp only when every other
 * replica has said that it wrote nothing. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

/* The slot whose replica has minted the write and met a newer one; null when there is none. */
static struct request_slot *find_overtaken(struct request *request) {
    for (uint32_t i = 0; i < request->slot_count; i++) {
        if (request->slots[i].holds_newer)
            return &request->slots[i];
    }
    return NULL;
}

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
    struct instant due = forward_watch_silent_since(node, member, request->handed_at);
    due = instant_after(due, forward_watch_hedge_delay(node));
    if (!instant_reached(node->now, due))
        deadlines_set(&node->deadlines, &request->timer, instant_earlier(due, request->expires));
    else if (request->blind && !request->is_second && find_overtaken(request) == NULL &&
             coordinator_hand_finds_reader(node, request, request->slot_count))
        (void)coordinator_hand_on(node, request);
}

static bool wrote_nothing(const struct peer_message *reply) {
    return reply->status == PEER_BUSY || reply->status == PEER_UNAVAILABLE ||
           reply->status == PEER_NO_SPACE || reply->status == PEER_OTHER_MAP ||
           (reply->status == PEER_OVERTAKEN && reply->dot.counter == 0);
}

bool coordinator_hand_sets_aside(struct node *node, struct request *request,
                                 struct request_slot *slot, const struct peer_message *reply) {
    if (request_asked_count(request) == 1)
        return false;
    MARK(node, HEDGED_COPY_FAILED);
    slot->state = SLOT_FAILED;
    slot->is_full = reply->status == PEER_NO_SPACE;
    if (wrote_nothing(reply)) {
        coordinator_hand_watch(node, request);
    } else if (reply->status == PEER_OVERTAKEN && find_overtaken(request) == NULL) {
        MARK(node, HEDGED_COPY_OVERTAKEN);
        slot->holds_newer = true;
        request->dot = reply->dot;
        request->newer = reply->at;
    } else {
        request->may_be_done = true;
    }
    return true;
}

struct request_slot *coordinator_hand_resume(struct request *request, struct request_slot *last,
                                             struct peer_message *reply) {
    struct request_slot *overtaken = find_overtaken(request);
    if (overtaken == NULL)
        return last;
    request->may_be_done |= !wrote_nothing(reply);
    last->state = SLOT_FAILED;
    overtaken->state = SLOT_ASKED;
    overtaken->holds_newer = false;
    *reply =
        (struct peer_message){.status = PEER_OVERTAKEN, .dot = request->dot, .at = request->newer};
    return overtaken;
}
