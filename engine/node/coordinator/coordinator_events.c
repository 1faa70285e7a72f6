/* Finds the request that something is for: an answer, a block, a timer. */
#include "engine/node/coordinator/coordinator_internal.h"

enum { TAILS_ENDED_PER_STEP_MAX = 1024 };

/* --- answers ---------------------------------------------------------------------------------- */

/* What a former owner acknowledges is no hint, and a fallback's hint is no copy. */
static bool fits_role(struct request *request, uint32_t member, uint64_t number) {
    const struct request_slot *slot = request_asked_slot(request, member);
    return slot != NULL && request_slot_is_primary(request, slot) == (number == request->number);
}

static void take_write_reply(struct node *node, struct request *request, uint32_t member,
                             const struct peer_message *message) {
    bool durable = (message->flags & PEER_FLAG_DURABLE) != 0;
    /* The owner that minted a delete may have missed what it deletes. */
    if ((message->flags & PEER_FLAG_EXISTED) != 0)
        request->existed = true;
    /* The newer map will start the read again. */
    bool awaits_map = message->status == PEER_OTHER_MAP && request->phase == REQUEST_REPAIRING;
    if (request->kind == REQUEST_PUT && request->phase != REQUEST_QUERYING &&
        fits_role(request, member, message->request))
        coordinator_put_take(node, request, member, message->status, durable, message->at);
    else if (request->kind == REQUEST_GET && !awaits_map)
        coordinator_get_repaired(node, request, member, message->status == PEER_OK);
}

static void take_read_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *message) {
    if (message->status == PEER_LARGE)
        coordinator_get_large(node, request, member, message->digest);
    else
        coordinator_get_take(node, request, member, message->status, message->payload, message->at);
}

/* The peer chose the reply's kind, so it must fit the kind of the request that it names. */
void coordinator_on_reply(struct node *node, uint32_t member, const struct peer_message *message) {
    forward_watch_hear(node, member);
    if (message->kind == PEER_WRITE_REPLY && message->request == 0)
        read_repair_answered(node, member);
    struct request *request = request_find(node, message->request);
    if (request == NULL)
        return;
    admission_hear(node, request, member);
    if (message->kind == PEER_WRITE_REPLY)
        take_write_reply(node, request, member, message);
    else if (message->kind == PEER_READ_REPLY && request->kind == REQUEST_GET)
        take_read_reply(node, request, member, message);
    else if (message->kind == PEER_READ_REPLY && request->phase == REQUEST_QUERYING)
        write_query_take(node, request, member, message->status, message->at);
    else if (message->kind == PEER_PUT_REPLY && request->kind == REQUEST_HANDED_PUT)
        coordinator_hand_reply(node, request, member, message);
    else if (message->kind == PEER_UPDATE_REPLY)
        update_take_reply(node, request, member, message);
}

void coordinator_answered(struct node *node, const struct replica_answer *answer) {
    if (answer->origin.kind == ORIGIN_MINTED)
        coordinator_put_written(node, answer->origin.number);
    if (answer->origin.kind != ORIGIN_REQUEST)
        return;
    struct request *request = request_find(node, answer->origin.number);
    if (request == NULL)
        return;
    if (request->phase == REQUEST_QUERYING)
        write_query_take(node, request, node->self, answer->status, answer->known);
    else if (answer->is_read)
        coordinator_get_take(node, request, node->self, answer->status, answer->object,
                             answer->known);
    else if (request->kind == REQUEST_PUT)
        coordinator_put_self(node, request, answer->status, answer->durable_part);
    else if (request->kind == REQUEST_GET)
        coordinator_get_repaired(node, request, node->self, answer->status == PEER_OK);
}

/* --- lost members, blocks, timers ------------------------------------------------------------- */

void coordinator_member_lost(struct node *node, uint32_t member) {
    node->coordinator->repairs[member] = (struct repairs_under_way){0};
    node->coordinator->forwards[member].is_silent = false;
}

void coordinator_request_lost(struct node *node, struct request *request, uint32_t member) {
    if (request->kind == REQUEST_GET)
        coordinator_get_lost(node, request, member);
    else if (request->kind == REQUEST_PUT)
        coordinator_put_lost(node, request, member);
    else if (request->kind == REQUEST_HANDED_PUT)
        coordinator_hand_lost(node, request, member);
    else if (request->kind == REQUEST_UPDATE)
        update_lost(node, request, member);
}

static void hedge(struct node *node, struct request *request) {
    bool has_asked = request->phase == REQUEST_COLLECTING || request->phase == REQUEST_ANSWERED;
    if (has_asked && admission_awaits_queues(node, request)) {
        request_hedge_anew(node, request);
        return;
    }
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    if (request->kind == REQUEST_GET)
        coordinator_get_hedge(node, request);
    else if (request->kind == REQUEST_PUT)
        coordinator_put_hedge(node, request);
    else if (request->kind == REQUEST_HANDED_PUT)
        coordinator_hand_hedge(node, request);
}

void coordinator_expire(struct node *node, struct request *request) {
    switch (request->kind) {
    case REQUEST_GET:
        coordinator_get_expire(node, request);
        break;
    case REQUEST_PUT:
        coordinator_put_expire(node, request);
        break;
    case REQUEST_HANDED_PUT:
        coordinator_hand_expire(node, request);
        break;
    case REQUEST_UPDATE:
        update_expire(node, request);
        break;
    case REQUEST_LISTING:
    case REQUEST_LOCAL:
    case REQUEST_SCAN:
        coordinator_fail(node, request, OPERATION_UNAVAILABLE, "the disk did not answer in time");
        request_release(node, request);
        break;
    }
}

static bool outwaits_store(struct node *node, const struct request *request) {
    bool writes = request->phase == REQUEST_APPLYING ||
                  (request->kind == REQUEST_PUT && request->phase != REQUEST_ANSWERED);
    const struct node_link *link = link_find(node, request->link);
    return writes && admission_outwaits_store(node) && link != NULL && !link->may_be_gone;
}

void coordinator_on_timer(struct node *node, struct request *request) {
    if (instant_reached(node->now, request->expires) && outwaits_store(node, request))
        request->expires = instant_after(node->now, node->config.request_timeout);
    if (instant_reached(node->now, request->expires))
        coordinator_expire(node, request);
    else if (request->tickets.awaits_owner)
        update_route(node, request);
    else
        hedge(node, request);
}

void coordinator_wake(struct node *node, struct request *request) {
    if (request->kind == REQUEST_PUT)
        coordinator_put_wake(node, request);
    else if (request->phase == REQUEST_APPLYING)
        update_apply(node, request);
    else if (request->kind == REQUEST_LOCAL)
        coordinator_local_wake(node, request);
}

/* --- ends ------------------------------------------------------------------------------------- */

void coordinator_end_surplus(struct node *node) {
    for (uint32_t i = 0; i < TAILS_ENDED_PER_STEP_MAX; i++) {
        struct request *request = request_surplus_tail(node);
        if (request == NULL)
            break;
        if (request->kind == REQUEST_PUT)
            coordinator_put_finish(node, request);
        else
            request_release(node, request);
    }
}
