/* How an update finds the one owner that applies it.
 *
 * Every node tries the owners in the order of the preference list, itself at its own place. So
 * while all nodes reach the same owners, one of them applies all updates of a key, one after the
 * other. The next owner is asked only when the former has said that it did nothing and cannot do
 * it. When an owner is lost or silent, the update is in doubt: a second one might count it twice.
 * An owner that is only busy is not passed over, because it goes on applying other updates. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* --- choosing --------------------------------------------------------------------------------- */

/* Only an owner that is filled can apply an update. One elsewhere does not know which replicas are
 * local here, so it is told to wait for all. Release 0.3 would ignore that. */
static bool goes_elsewhere(const struct node *node, const struct request *request) {
    return quorum_hands_to_no_reader(request) && cluster_allows(node, PROTOCOL_ACTORS);
}

static bool may_apply(struct node *node, const struct request *request, uint32_t place) {
    uint32_t member = request->list[place];
    uint32_t candidates = request->readers & ~(uint32_t)(request->left_out | request->passed_over);
    if ((candidates >> place & 1) == 0)
        return false;
    if (request->from_peer)
        return is_self(node, member);
    return (quorum_hands_to(request, place) || goes_elsewhere(node, request)) &&
           (is_self(node, member) || peer_is_usable_since(node, member, request->began));
}

/* The place in the request's list, which has this node's data centre first; n when there is none.
 * The placement's own order is the same on every node. */
static uint32_t find_first_owner(struct node *node, const struct request *request) {
    struct placement placement = placement_in(node, request->keyspace, request->partition);
    for (uint32_t i = 0; i < placement.n; i++) {
        for (uint32_t place = 0; place < request->n; place++) {
            if (request->list[place] == placement.list[i] && may_apply(node, request, place))
                return place;
        }
    }
    return request->n;
}

static void pass_over(struct request *request, uint32_t member) {
    for (uint32_t place = 0; place < request->n; place++)
        request->passed_over |= (uint16_t)((request->list[place] == member) << place);
}

static bool delegate(struct node *node, struct request *request, uint32_t member) {
    struct peer_message message = {
        .kind = PEER_UPDATE,
        .request = request->number,
        .quorum = {.w = goes_elsewhere(node, request) ? QUORUM_EVERY : 0,
                   .timeout_milliseconds = request_milliseconds_left(node, request)},
        .digest = request->room,
        .key = buffer_bytes(&request->key),
        .payload = buffer_bytes(&request->value),
    };
    if (!peer_send(node, member, &message))
        return false;
    MARK(node, UPDATE_FORWARDED);
    admission_ask(node, request, member);
    request_move(node, request, REQUEST_DELEGATED);
    request->slots[0] = (struct request_slot){.member = (uint16_t)member, .state = SLOT_ASKED};
    request->slot_count = 1;
    return true;
}

/* Answers to what the request has asked so far find nothing from now on. */
static void withdraw(struct node *node, struct request *request) {
    request->kind = REQUEST_UPDATE;
    if (request->phase != REQUEST_ROUTING)
        request_move(node, request, REQUEST_ROUTING);
    request_restart(node, request);
    request->revision = 0;
    request->tickets.awaits_owner = false;
    buffer_clear(&request->object);
}

/* No other owner may apply it. Nothing has been done yet, so the wait takes none of its time. */
static void await_owner(struct node *node, struct request *request) {
    enum { LOOKS_PER_TIMEOUT = 32 };
    if (instant_reached(node->now, instant_after(request->began, admission_patience(node)))) {
        MARK(node, JAMMED_REPLICA_NEEDED);
        node->figures.overload_refusals++;
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "a replica that is needed is overloaded");
        return;
    }
    struct duration pause = {node->config.request_timeout.nanoseconds / LOOKS_PER_TIMEOUT};
    request->tickets.awaits_owner = true;
    request->expires = instant_after(request->expires, pause);
    deadlines_set(&node->deadlines, &request->timer, instant_after(node->now, pause));
}

/* `status` and `reason` are the answer if no owner is left. */
static void route(struct node *node, struct request *request, enum operation_status status,
                  const char *reason) {
    withdraw(node, request);
    /* Ends: each round passes over one owner. */
    for (uint32_t place; (place = find_first_owner(node, request)) < request->n;) {
        uint32_t member = request->list[place];
        if (!is_self(node, member) && admission_overflows(node, member)) {
            await_owner(node, request);
            return;
        }
        if (!is_self(node, member)) {
            if (delegate(node, request, member))
                return;
        } else if (update_can_begin(node, request, &reason)) {
            coordinator_get_begin(node, request);
            return;
        }
        pass_over(request, member);
    }
    MARK(node, UPDATE_UNAVAILABLE);
    coordinator_put_refuse(node, request, status, reason);
}

void update_route(struct node *node, struct request *request) {
    route(node, request, OPERATION_UNAVAILABLE, "no replica of the key can be reached");
}

void update_pass_on(struct node *node, struct request *request, uint32_t member,
                    enum operation_status status, const char *reason) {
    MARK(node, UPDATE_PASSED_ON);
    pass_over(request, member);
    route(node, request, status, reason);
}

/* --- the owner's answer ----------------------------------------------------------------------- */

/* Lives as long as the effects of this step. */
static const char *reason_of(struct node *node, const struct peer_message *message) {
    struct buffer text = {0};
    buffer_append(&text, message->payload);
    return coordinator_keep_text(node, &text);
}

static void take_success(struct node *node, struct request *request, struct bytes before) {
    struct key_state state;
    if (!key_state_decode(before, &state)) {
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                               "the replica's answer cannot be read");
        return;
    }
    node->figures.writes++;
    update_complete(node, request, before);
    request_release(node, request);
}

/* If the owner has the newer map, it has sent that before its refusal. */
static void take_other_map(struct node *node, struct request *request) {
    MARK(node, UPDATE_MEETS_OTHER_MAP);
    struct request_slot *slot = &request->slots[0];
    slot->refusals = request->tries;
    bool asks_again = coordinator_gives_map(node, slot);
    request->tries = slot->refusals;
    if (asks_again)
        update_route(node, request);
    else
        withdraw(node, request);
}

void update_take_reply(struct node *node, struct request *request, uint32_t member,
                       const struct peer_message *message) {
    if (request->phase != REQUEST_DELEGATED || request_asked_slot(request, member) == NULL)
        return;
    enum peer_status status = message->status;
    if (status == PEER_OK)
        take_success(node, request, message->payload);
    else if (status == PEER_OTHER_MAP)
        take_other_map(node, request);
    else if (status == PEER_LARGE && message->digest > request->room &&
             message->digest <= PEER_FRAME_MAX)
        coordinator_get_postpone(node, request, message->digest);
    else if (status == PEER_UNAVAILABLE || status == PEER_NO_SPACE)
        update_pass_on(node, request, member,
                       status == PEER_NO_SPACE ? OPERATION_FULL : OPERATION_UNAVAILABLE,
                       reason_of(node, message));
    else if (status == PEER_BUSY)
        coordinator_put_refuse(node, request, OPERATION_BUSY, reason_of(node, message));
    else if (status == PEER_FULL || status == PEER_REFUSED)
        coordinator_put_refuse(node, request, OPERATION_REFUSED, reason_of(node, message));
    else
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT, reason_of(node, message));
}

/* --- what else may happen --------------------------------------------------------------------- */

void update_lost(struct node *node, struct request *request, uint32_t member) {
    if (request->phase != REQUEST_DELEGATED || request_asked_slot(request, member) == NULL)
        return;
    MARK(node, UPDATE_OWNER_LOST);
    coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                           "the replica that took the update was lost");
}

void update_expire(struct node *node, struct request *request) {
    if (request->phase == REQUEST_DELEGATED)
        coordinator_put_refuse(node, request, OPERATION_IN_DOUBT,
                               "the replica that took the update did not answer");
    else if (request->phase == REQUEST_ROUTING)
        coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE,
                               "the owners of the key go by another map");
    else
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "this node's store did not answer in time");
}

/* Only the client's node chooses the owner, so another node gives the update back. */
void update_anew(struct node *node, struct request *request) {
    request->tries = 0;
    request->passed_over = 0;
    if (request->phase == REQUEST_DELEGATED)
        return;
    MARK(node, UPDATE_REPLANNED);
    if (!request->from_peer) {
        update_route(node, request);
        return;
    }
    update_reply(node, request, &(struct peer_message){.status = PEER_OTHER_MAP});
    request_release(node, request);
}
