#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

enum { HAND_TRIES_MAX = 16 };

/* A put is handed to one replica at a time, unless that falls silent (coordinator_hand_hedge.c).
 * The next one is tried when the former said that nothing was done. When its link closes instead,
 * the put may have been done. A blind one goes to the next replica all the same: two copies with
 * one timestamp count as one write. A put with a context would be its own sibling, so it is in
 * doubt. An owner whose own disk is full hands on what it was asked to coordinate. */

static void complete_put(struct node *node, struct request *request,
                         const struct peer_message *message) {
    node->figures.writes++;
    struct version_vector context;
    struct operation_result result = {.status = OPERATION_OK,
                                      .context = &context,
                                      .existed = request->existed,
                                      .has_company = (message->flags & PEER_FLAG_MORE) != 0};
    struct reader reader =
        reader_of(request->is_second ? buffer_bytes(&request->context) : message->context_bytes);
    if (!vector_decode(&reader, &context))
        vector_clear(&context);
    node->complete(node, request->link, request->tag, &result);
}

/* A replica that stops waits for the end of the puts that it was handed, also of hedged ones. */
static void release(struct node *node, struct request *request) {
    uint16_t asked[REQUEST_SLOTS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < request->slot_count; i++) {
        if (request->slots[i].state == SLOT_ASKED)
            asked[count++] = request->slots[i].member;
    }
    request_release(node, request);
    for (uint32_t i = 0; i < count; i++)
        farewell_settle(node, asked[i]);
}

static void fail(struct node *node, struct request *request, enum operation_status status,
                 const char *reason) {
    if (request->may_be_done)
        coordinator_fail(node, request, OPERATION_IN_DOUBT,
                         "the replica that took the write was lost");
    else
        coordinator_fail(node, request, status, reason);
    release(node, request);
}

static uint32_t milliseconds_left(const struct node *node, const struct request *request) {
    uint64_t left = duration_between(node->now, request->expires).nanoseconds / 1000000;
    return left == 0 ? 1 : left > UINT32_MAX ? UINT32_MAX : (uint32_t)left;
}

/* The owner plans a write by itself where numbers do not say all: for data centres, and while the
 * partition moves, when one number is to be met among the owners before and among the next ones. */
static bool plans_by_itself(const struct node *node, const struct request *request) {
    return request->centres.count > 0 ||
           moving_list_of(&node->moving, request->partition, request->keyspace->key_class) != NULL;
}

static bool send_put(struct node *node, struct request *request, uint32_t member,
                     const struct version_vector *context) {
    bool wishes = plans_by_itself(node, request);
    request->handed_at = node->now;
    struct peer_message message = {
        .kind = PEER_PUT,
        .request = request->number,
        .key = buffer_bytes(&request->key),
        .payload = buffer_bytes(&request->value),
        .flags = (request->blind ? (uint32_t)PEER_FLAG_BLIND : 0) |
                 (request->tombstone ? (uint32_t)PEER_FLAG_TOMBSTONE : 0) |
                 (request->tries > 0 ? (uint32_t)PEER_FLAG_COMES_AGAIN : 0),
        .quorum = {.w = wishes ? request->wished.w : request->w,
                   .dw = wishes ? request->wished.dw : request->dw,
                   .pw = wishes ? request->wished.pw : request->pw,
                   .timeout_milliseconds = milliseconds_left(node, request)},
        .dot = request->dot,
        .at = request->at,
        .context = context,
    };
    if (request->is_second)
        message.payload = (struct bytes){0};
    MARK(node, WRITE_FORWARDED);
    clock_lead_note_forwarded(node);
    return peer_send(node, member, &message);
}

static bool can_take(struct node *node, const struct request *request, uint32_t place) {
    uint32_t member = request->list[place];
    return !is_self(node, member) && quorum_hands_to(request, place) &&
           peer_is_usable(node, member);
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

static bool finds_reader_that_answers(struct node *node, const struct request *request,
                                      uint32_t first) {
    for (uint32_t place = first; place < request->n; place++) {
        if (is_reader(request, place) && can_take(node, request, place) &&
            !forward_watch_is_silent(node, request->list[place]))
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
    return !forward_watch_is_silent(node, member) ||
           !finds_reader_that_answers(node, request, place);
}

bool coordinator_hand_on(struct node *node, struct request *request) {
    struct version_vector context;
    struct reader reader = reader_of(buffer_bytes(&request->context));
    if (request->has_context) {
        bool valid = vector_decode(&reader, &context);
        CHECK(valid);
    }
    while (request->slot_count < request->n) {
        struct request_slot *slot = &request->slots[request->slot_count];
        *slot = (struct request_slot){.member = request->list[request->slot_count],
                                      .stands_for = request->slot_count};
        request->slot_count++;
        slot->is_full = is_self(node, slot->member) && request->self_is_reader;
        if (should_take(node, request, slot->stands_for) &&
            send_put(node, request, slot->member, request->has_context ? &context : NULL)) {
            slot->state = SLOT_ASKED;
            MARK_IF(node, request_asked_count(request) > 1, FORWARD_HEDGED);
            coordinator_hand_watch(node, request);
            return true;
        }
        slot->state = SLOT_FAILED;
    }
    return false;
}

void coordinator_hand(struct node *node, struct request *request,
                      const struct operation *operation) {
    request_move(node, request, REQUEST_HANDED);
    buffer_append(&request->value, operation->value);
    request->has_context = operation->context != NULL;
    if (request->has_context)
        vector_encode(operation->context, &request->context);
    /* A fallback cannot take the replicas' part here: it would mint dots from a hint that is gone
     * once it was delivered, and so mint the same ones again. */
    if (!coordinator_hand_on(node, request))
        fail(node, request, OPERATION_UNAVAILABLE, "no replica of the key can be reached");
}

bool coordinator_hand_over(struct node *node, struct request *request) {
    if (request->from_peer)
        return false;
    request->kind = REQUEST_HANDED_PUT;
    request_move(node, request, REQUEST_HANDED);
    if (!coordinator_hand_on(node, request))
        fail(node, request, OPERATION_FULL, coordinator_full_nodes(node, request));
    return true;
}

static void fail_by_status(struct node *node, struct request *request, enum peer_status status) {
    /* Whatever became of the second round, the first one was done. */
    if (request->is_second)
        status = PEER_IN_DOUBT;
    struct bytes centre = {0};
    switch (status) {
    case PEER_BUSY:
        fail(node, request, OPERATION_BUSY, "the replicas are overloaded");
        break;
    case PEER_UNAVAILABLE:
        fail(node, request, OPERATION_UNAVAILABLE,
             coordinator_put_reaches_enough(node, request, &centre) && !node->identity.is_valid
                 ? WRITE_FLOOR_REFUSAL
                 : coordinator_too_few(node, centre));
        break;
    case PEER_NO_SPACE:
        fail(node, request, OPERATION_FULL, coordinator_full_nodes(node, request));
        break;
    case PEER_FULL:
        fail(node, request, OPERATION_REFUSED, "the key has too many siblings");
        break;
    case PEER_REFUSED:
        fail(node, request, OPERATION_REFUSED, "the replica refused the write");
        break;
    case PEER_OTHER_MAP:
        fail(node, request, OPERATION_UNAVAILABLE, "the owners of the key go by another map");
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
        fail(node, request, OPERATION_IN_DOUBT, "the replica does not know whether it was done");
        break;
    }
}

static void complete_and_release(struct node *node, struct request *request,
                                 const struct peer_message *message) {
    complete_put(node, request, message);
    release(node, request);
}

/* Something newer is held. The same replica is asked once more, with a later timestamp: for the
 * write that it has minted, or, when it has not, for a new one. */
static void go_behind(struct node *node, struct request *request, uint32_t member,
                      const struct peer_message *message) {
    request->newer = message->at;
    bool is_minted = message->dot.counter != 0;
    if (!coordinator_put_catches_up(node, request)) {
        fail(node, request, is_minted ? OPERATION_IN_DOUBT : OPERATION_BUSY,
             "this node stood still, and something newer was written");
        return;
    }
    if (is_minted) {
        MARK(node, FORWARD_SECOND_ROUND);
        request->is_second = true;
        request->dot = message->dot;
        buffer_clear(&request->context);
        buffer_append(&request->context, message->context_bytes);
    } else if (++request->tries == HAND_TRIES_MAX) {
        fail(node, request, OPERATION_BUSY, "too many others write the key");
        return;
    }
    struct version_vector context;
    struct reader reader = reader_of(buffer_bytes(&request->context));
    bool has_context = request->has_context && !is_minted && vector_decode(&reader, &context);
    if (!peer_may_end_what_it_began(node, member) ||
        !send_put(node, request, member, has_context ? &context : NULL))
        fail_by_status(node, request, is_minted ? PEER_IN_DOUBT : PEER_BUSY);
}

/* The replica that minted has a newer map, and has sent it before it refused. */
static bool repeat_second_round(struct node *node, struct request *request, uint32_t member) {
    return ++request->tries < HAND_TRIES_MAX && peer_may_end_what_it_began(node, member) &&
           send_put(node, request, member, NULL);
}

/* No other replica owes an answer. */
static void take_failure(struct node *node, struct request *request, struct request_slot *slot,
                         const struct peer_message *message) {
    uint32_t member = slot->member;
    /* What is newer may have seen the lost replica's copy, so this one keeps its timestamp. */
    if (message->status == PEER_OVERTAKEN && !request->is_second && !request->may_be_done) {
        go_behind(node, request, member, message);
        return;
    }
    if (message->status == PEER_OTHER_MAP && request->is_second &&
        repeat_second_round(node, request, member))
        return;
    MARK_IF(node, message->status == PEER_OTHER_MAP, FORWARD_MEETS_OTHER_MAP);
    slot->state = SLOT_FAILED;
    if (message->status == PEER_OTHER_MAP && !request->is_second &&
        ++request->tries < HAND_TRIES_MAX)
        request->slot_count = 0; /* the list is the new one by now: from its beginning */
    slot->is_full = message->status == PEER_NO_SPACE;
    /* Only who minted a write surely holds what a second round is to change. */
    bool nothing_was_done = !request->is_second &&
                            (message->status == PEER_BUSY || message->status == PEER_UNAVAILABLE ||
                             message->status == PEER_NO_SPACE || message->status == PEER_OTHER_MAP);
    if (nothing_was_done && coordinator_hand_on(node, request))
        return;
    request->awaits_map =
        nothing_was_done && message->status == PEER_OTHER_MAP && coordinator_awaits_map(node);
    if (!request->awaits_map)
        fail_by_status(node, request, message->status);
}

static void take_reply(struct node *node, struct request *request, uint32_t member,
                       const struct peer_message *message) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    request->existed = request->existed || (message->flags & PEER_FLAG_EXISTED) != 0;
    if (message->status == PEER_OK) {
        bool is_hedged =
            request_asked_count(request) > 1 && slot != &request->slots[request->slot_count - 1];
        forward_watch_time(node, member, is_hedged ? request->began : request->handed_at);
        complete_and_release(node, request, message);
    } else if (!coordinator_hand_sets_aside(node, request, slot, message)) {
        struct peer_message reply = *message;
        slot = coordinator_hand_resume(request, slot, &reply);
        take_failure(node, request, slot, &reply);
    }
}

void coordinator_hand_anew(struct node *node, struct request *request) {
    /* A refusal of the former map may be on its way. It must find tries left. */
    request->tries = request->tries > 0;
    if (!request->awaits_map)
        return;
    MARK(node, FORWARD_RESUMED_BY_MAP);
    request->awaits_map = false;
    request->tries = request->slot_count = 0;
    if (!coordinator_hand_on(node, request))
        fail_by_status(node, request, PEER_OTHER_MAP);
}

void coordinator_hand_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *message) {
    take_reply(node, request, member, message);
    farewell_settle(node, member);
}

void coordinator_hand_lost(struct node *node, struct request *request, uint32_t member) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    MARK(node, FORWARD_LINK_LOST);
    slot->state = SLOT_FAILED;
    request->may_be_done = true;
    if (request_asked_count(request) > 0)
        return;
    /* A dot is that of a second round, or of a hedged copy that has met a newer write. */
    if (!request->blind || request->dot.counter != 0 || !coordinator_hand_on(node, request))
        fail_by_status(node, request, PEER_IN_DOUBT);
}

void coordinator_hand_expire(struct node *node, struct request *request) {
    if (request->awaits_map)
        fail_by_status(node, request, PEER_OTHER_MAP);
    else
        fail(node, request, OPERATION_IN_DOUBT, "the replica that took the write did not answer");
}

bool coordinator_hand_awaits(struct node *node, uint32_t member) {
    uint32_t capacity = request_capacity(node);
    for (uint32_t i = 0; i < capacity; i++) {
        struct request *request = request_at(node, i);
        if (request != NULL && request->kind == REQUEST_HANDED_PUT &&
            request_asked_slot(request, member) != NULL)
            return true;
    }
    return false;
}
