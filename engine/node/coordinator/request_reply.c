/* What a request tells the client or node that asked when it cannot go on. */
#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/shape/shape.h"

void request_reply(struct node *node, const struct request *request, struct peer_message *reply) {
    CHECK(request->from_peer);
    reply->kind = request->kind == REQUEST_UPDATE ? PEER_UPDATE_REPLY : PEER_PUT_REPLY;
    reply->request = request->tag;
    peer_reply(node, request->link, reply);
}

/* A put that another node hands over was examined there: it is refused only for its siblings. */
static enum peer_status peer_status_of(enum operation_status status) {
    switch (status) {
    case OPERATION_OK:
        return PEER_OK;
    case OPERATION_REFUSED:
        return PEER_FULL;
    case OPERATION_UNAVAILABLE:
        return PEER_UNAVAILABLE;
    case OPERATION_IN_DOUBT:
        return PEER_IN_DOUBT;
    case OPERATION_BUSY:
        return PEER_BUSY;
    case OPERATION_FULL:
        return PEER_NO_SPACE;
    case OPERATION_FAILED:
    case OPERATION_LARGE:
    case OPERATION_STATUSES:
        break;
    }
    return PEER_FAILED;
}

static bool is_stopped_by_loss(const struct node *node, const struct request *request) {
    struct placement place = placement_of(node, buffer_bytes(&request->key));
    bool takes_ballot =
        request->kind == REQUEST_UPDATE && request->round.quorum.wished.takes_ballot;
    return (takes_ballot || place.keyspace->config.linearizable) && loss_stops_key(node, &place);
}

void request_fail(struct node *node, struct request *request, enum operation_status status,
                  const char *reason) {
    if (status == OPERATION_UNAVAILABLE && is_stopped_by_loss(node, request))
        reason = "data was lost on most replicas of this key: see `dunlin cluster status`";
    struct delete_ending ending =
        request->kind == REQUEST_UPDATE ? request->update.ending : (struct delete_ending){0};
    struct operation_result result = operation_failure(ending, status, reason);
    if (request->kind != REQUEST_PUT &&
        (request->kind != REQUEST_UPDATE || request->update.only_reads))
        node->figures.reads_failed++;
    else if (result.status == OPERATION_IN_DOUBT)
        node->figures.writes_in_doubt++;
    else if (result.status != OPERATION_OK)
        node->figures.writes_failed++;
    node->figures.consensus_updates_in_doubt += request->phase == REQUEST_PROPOSED;
    if (request->from_peer) {
        struct peer_message reply = {.status = peer_status_of(status)};
        if (request->kind == REQUEST_UPDATE)
            reply.payload = bytes_of_text(reason);
        request_reply(node, request, &reply);
        return;
    }
    node->complete(node, request->link, request->tag, &result);
}

void request_refuse(struct node *node, struct request *request, enum operation_status status,
                    const char *reason) {
    uint64_t number = request->number;
    bool is_put = request->kind == REQUEST_PUT;
    if (is_put && put_is_exposed(&request->put) && status != OPERATION_IN_DOUBT) {
        MARK(node, REPEAT_REFUSED);
        status = OPERATION_IN_DOUBT;
        reason = "a replica may have the write, and the next try failed";
    } else if (is_put && request->put.stage == STAGE_UNORDERED && status == OPERATION_IN_DOUBT) {
        status = OPERATION_UNAVAILABLE;
        reason = "no replica of the key told its last timestamp";
    }
    request_fail(node, request, status, reason);
    CHECK(request->number == number);
    request_release(node, request);
}

void request_postpone(struct node *node, struct request *request, uint64_t bytes) {
    struct operation again = request_operation(request);
    uint64_t number = request->number;
    if (request->from_peer)
        request_reply(node, request, &(struct peer_message){.status = PEER_LARGE, .digest = bytes});
    else
        operation_postpone(node, &again, bytes);
    CHECK(request->number == number);
    if (request->kind != REQUEST_GET || request->phase != REQUEST_COLLECTING) {
        request_release(node, request);
        return;
    }
    /* The other replicas still read the value. If their credit came back now, only the quickest
     * replica would ever show its queue. Under a new number, their answers count for no more. */
    request_restart(node, request, ROUND_READ);
    request_move(node, request, REQUEST_ANSWERED);
    request->read = (struct read_state){.is_postponed = true};
    request->awaits_hedge = false;
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    request_end_postponed(node, request);
}

void request_end_postponed(struct node *node, struct request *request) {
    if (request_is_postponed(request) && request->tickets.count == 0)
        request_release(node, request);
}

void request_name_full_nodes(const struct node *node, const struct request *request,
                             struct buffer *to) {
    const struct quorum_round *round = &request->round;
    uint32_t count = 0;
    for (uint32_t i = 0; i < round->slot_count; i++)
        count += round->slots[i].is_full;
    const char *before = count > 1 ? "of nodes " : "of node ";
    for (uint32_t i = 0; i < round->slot_count; i++) {
        if (!round->slots[i].is_full)
            continue;
        text_append(to, before);
        buffer_append(to, node->members[round->slots[i].member].name);
        before = ", ";
    }
}

bool request_gives_map(struct node *node, uint32_t member, uint8_t *refusals) {
    /* Each time, because this node may have got yet another map since the last refusal. */
    if (node->map > 1)
        shape_tell(node, member);
    if (*refusals <= MAP_RETRIES_MAX)
        ++*refusals;
    MARK_IF(node, *refusals > MAP_RETRIES_MAX, MAP_REFUSALS_EXHAUSTED);
    return *refusals <= MAP_RETRIES_MAX;
}
