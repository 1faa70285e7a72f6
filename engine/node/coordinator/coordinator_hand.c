#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

enum { HAND_TRIES_MAX = 16 };

/* A put is handed to one replica at a time, unless that falls silent (coordinator_hand_hedge.c).
 * The next one is tried when the former said that nothing was done. When its link closes instead,
 * the put may have been done. A blind one goes to the next replica all the same: two copies with
 * one timestamp count as one write. A put with a context would be its own sibling, so it is in
 * doubt. An owner whose own disk is full hands on what it was asked to coordinate. */

/* The owner plans a write by itself where numbers do not say all: for data centres, and while the
 * partition moves, when one number is to be met among the owners before and among the next ones. */
static bool plans_by_itself(const struct node *node, const struct request *request) {
    return request->centres.count > 0 ||
           moving_list_of(&node->moving, request->partition, request->keyspace->key_class) != NULL;
}

static bool send_put(struct node *node, struct request *request, uint32_t member) {
    struct version_vector context;
    bool wishes = plans_by_itself(node, request);
    request->handed_at = node->now;
    struct peer_message message = {
        .kind = PEER_PUT,
        .request = request->number,
        .key = buffer_bytes(&request->key),
        .payload = buffer_bytes(&request->value),
        .flags = (request->blind ? (uint32_t)PEER_FLAG_BLIND : 0) |
                 (request->asked == OPERATION_DELETE ? (uint32_t)PEER_FLAG_TOMBSTONE : 0),
        .quorum = {.w = wishes ? request->wished.w : request->w,
                   .dw = wishes ? request->wished.dw : request->dw,
                   .pw = wishes ? request->wished.pw : request->pw,
                   .timeout_milliseconds = request_milliseconds_left(node, request)},
        .at = request->at,
        .deadline = request->deadline,
        .context = coordinator_put_context(request, &context),
    };
    if (request->stage == STAGE_UNORDERED) {
        message.flags |= PEER_FLAG_TIMESTAMP;
        message.payload = (struct bytes){0};
    }
    MARK(node, WRITE_FORWARDED);
    clock_lead_note_forwarded(node);
    admission_ask(node, request, member);
    return peer_send(node, member, &message);
}

static bool can_take(struct node *node, const struct request *request, uint32_t place) {
    uint32_t member = request->list[place];
    return !is_self(node, member) && quorum_hands_to(request, place) &&
           peer_is_usable_since(node, member, request->began);
}

bool coordinator_hand_finds_reader(struct node *node, const struct request *plan, uint32_t first) {
    for (uint32_t place = first; place < plan->n; place++) {
        if ((plan->readers >> place & 1) != 0 && can_take(node, plan, place))
            return true;
    }
    return false;
}

static bool is_reader(const struct request *request, uint32_t place) {
    return (request->readers >> place & 1) != 0;
}

static bool answers_in_time(struct node *node, uint32_t member) {
    return !forward_watch_is_silent(node, member) && !admission_is_behind(node, member);
}

static bool finds_reader_that_answers(struct node *node, const struct request *request,
                                      uint32_t first) {
    for (uint32_t place = first; place < request->n; place++) {
        if (is_reader(request, place) && can_take(node, request, place) &&
            answers_in_time(node, request->list[place]))
            return true;
    }
    return false;
}

static bool should_take(struct node *node, struct request *request, uint32_t place) {
    uint32_t member = request->list[place];
    if (!can_take(node, request, place) || request_asked_slot(request, member) != NULL)
        return false;
    if (!is_reader(request, place))
        return !coordinator_hand_finds_reader(node, request, place);
    return answers_in_time(node, member) || !finds_reader_that_answers(node, request, place);
}

bool coordinator_hand_on(struct node *node, struct request *request) {
    while (request->slot_count < request->n) {
        struct request_slot *slot = &request->slots[request->slot_count];
        *slot = (struct request_slot){.member = request->list[request->slot_count],
                                      .stands_for = request->slot_count};
        request->slot_count++;
        slot->is_full = is_self(node, slot->member) && request->self_is_reader;
        if (should_take(node, request, slot->stands_for) && send_put(node, request, slot->member)) {
            slot->state = SLOT_ASKED;
            MARK_IF(node, request_asked_count(request) > 1, FORWARD_HEDGED);
            coordinator_hand_watch(node, request);
            return true;
        }
        slot->state = SLOT_FAILED;
    }
    return false;
}

void coordinator_hand(struct node *node, struct request *request) {
    request->kind = REQUEST_HANDED_PUT;
    request_move(node, request, REQUEST_HANDED);
    /* A fallback cannot take the replicas' part here: it would mint dots from a hint that is gone
     * once it was delivered, and so mint the same ones again. */
    if (!coordinator_hand_on(node, request))
        coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE,
                               "no replica of the key can be reached");
}

bool coordinator_hand_over(struct node *node, struct request *request) {
    if (request->from_peer)
        return false;
    request->kind = REQUEST_HANDED_PUT;
    request_move(node, request, REQUEST_HANDED);
    if (!coordinator_hand_on(node, request))
        coordinator_put_refuse(node, request, OPERATION_FULL,
                               coordinator_full_nodes(node, request));
    return true;
}

static void fail_by_status(struct node *node, struct request *request, enum peer_status status) {
    struct bytes centre = {0};
    switch (status) {
    case PEER_BUSY:
        coordinator_put_refuse(node, request, OPERATION_BUSY, "the replicas are overloaded");
        break;
    case PEER_UNAVAILABLE:
        coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE,
                               coordinator_put_reaches_enough(node, request, &centre) &&
                                       !node->identity.is_valid
                                   ? WRITE_FLOOR_REFUSAL
                                   : coordinator_too_few(node, centre));
        break;
    case PEER_NO_SPACE:
        coordinator_put_refuse(node, request, OPERATION_FULL,
                               coordinator_full_nodes(node, request));
        break;
    case PEER_FULL:
        coordinator_put_refuse(node, request, OPERATION_REFUSED, "the key has too many siblings");
        break;
    case PEER_REFUSED:
        coordinator_put_refuse(node, request, OPERATION_REFUSED, "the replica refused the write");
        break;
    case PEER_OTHER_MAP:
        coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE,
                               "the owners of the key go by another map");
        break;
    case PEER_BELOW_FLOOR:
        coordinator_put_refuse(node, request, OPERATION_BUSY, WRITE_ORDER_TOO_LATE);
        break;
    case PEER_OK:
    case PEER_OVERTAKEN:
    case PEER_FAILED:
    case PEER_IN_DOUBT:
    case PEER_NOT_HELD:
    case PEER_OTHER_LAYOUT:
    case PEER_NOT_AT_ADDRESS:
    case PEER_LARGE:
    case PEER_UNWRITTEN:
    case PEER_STATUS_COUNT:
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                               "the replica does not know whether it was done");
        break;
    }
}

/* The context that came back covers the write's dot, so a repeat supersedes this copy. */
static void take_context(struct request *request, struct bytes encoded) {
    struct version_vector context;
    struct reader reader = reader_of(encoded);
    if (request->blind || !vector_decode(&reader, &context))
        return;
    buffer_clear(&request->context);
    buffer_append(&request->context, encoded);
}

/* A quorum has this copy, so the others do not matter any more. */
static void take_success(struct node *node, struct request *request,
                         const struct request_slot *slot, const struct peer_message *message) {
    bool is_hedged = request_asked_count(request) > 1;
    bool is_last = slot == &request->slots[request->slot_count - 1];
    forward_watch_time(node, slot->member,
                       is_hedged && !is_last ? request->began : request->handed_at);
    request->latest = timestamp_later(request->latest, message->at);
    if (request->stage == STAGE_UNORDERED) {
        write_query_finish(node, request);
        return;
    }
    request_expose(request);
    take_context(request, message->context_bytes);
    request->has_company = (message->flags & PEER_FLAG_MORE) != 0;
    if (message->status == PEER_OVERTAKEN)
        request->newer = message->at;
    if (write_order_needs_repeat(request)) {
        MARK(node, FORWARD_REPEATED);
        MARK_IF(node, is_hedged, HEDGED_COPY_OVERTAKEN);
        if (!write_order_repeat(node, request))
            coordinator_put_refuse(node, request, OPERATION_IN_DOUBT, WRITE_ORDER_TOO_LATE);
        return;
    }
    node->figures.writes++;
    coordinator_put_complete(node, request);
    request_release(node, request);
}

/* Nothing was done, and another replica may do better. */
static bool is_passing(enum peer_status status) {
    return status == PEER_BUSY || status == PEER_UNAVAILABLE || status == PEER_NO_SPACE ||
           status == PEER_OTHER_MAP || status == PEER_BELOW_FLOOR;
}

/* True when the refusal has told this node what it must know to ask all replicas again: the newer
 * map, which came before it, or the floor. */
static bool learns_from(struct node *node, struct request *request,
                        const struct peer_message *refusal) {
    MARK_IF(node, refusal->status == PEER_OTHER_MAP, FORWARD_MEETS_OTHER_MAP);
    MARK_IF(node, refusal->status == PEER_BELOW_FLOOR, FORWARD_BELOW_FLOOR);
    bool has_learnt =
        refusal->status == PEER_OTHER_MAP ||
        (refusal->status == PEER_BELOW_FLOOR && write_order_may_restamp(node, request) &&
         write_order_pass(node, request, refusal->at));
    return has_learnt && ++request->tries < HAND_TRIES_MAX;
}

static void take_failure(struct node *node, struct request *request, struct request_slot *slot,
                         const struct peer_message *message) {
    slot->state = SLOT_FAILED;
    slot->is_full = message->status == PEER_NO_SPACE;
    if (request_asked_count(request) > 0) {
        MARK(node, HEDGED_COPY_FAILED);
        if (!is_passing(message->status))
            request_expose(request);
        coordinator_hand_watch(node, request);
        return;
    }
    if (learns_from(node, request, message))
        request->slot_count = 0;
    if (is_passing(message->status) && coordinator_hand_on(node, request))
        return;
    if (message->status == PEER_OTHER_MAP)
        request_move(node, request, REQUEST_AWAITING_MAP);
    else
        fail_by_status(node, request, message->status);
}

void coordinator_hand_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *message) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    request->existed = request->existed || (message->flags & PEER_FLAG_EXISTED) != 0;
    if (message->status == PEER_OK || message->status == PEER_OVERTAKEN)
        take_success(node, request, slot, message);
    else
        take_failure(node, request, slot, message);
}

void coordinator_hand_anew(struct node *node, struct request *request) {
    /* A refusal of the former map may be on its way. It must find tries left. */
    request->tries = 0;
    if (request->phase != REQUEST_AWAITING_MAP)
        return;
    MARK(node, FORWARD_RESUMED_BY_MAP);
    request_move(node, request, REQUEST_HANDED);
    request->slot_count = 0;
    if (!coordinator_hand_on(node, request))
        fail_by_status(node, request, PEER_OTHER_MAP);
}

void coordinator_hand_lost(struct node *node, struct request *request, uint32_t member) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    MARK(node, FORWARD_LINK_LOST);
    slot->state = SLOT_FAILED;
    request_expose(request);
    if (request_asked_count(request) > 0)
        return;
    if (!request->blind || !coordinator_hand_on(node, request))
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                               "the replica that took the write was lost");
}

void coordinator_hand_expire(struct node *node, struct request *request) {
    if (request->phase == REQUEST_AWAITING_MAP)
        fail_by_status(node, request, PEER_OTHER_MAP);
    else
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                               "the replica that took the write did not answer");
}
