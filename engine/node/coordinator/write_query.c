/* The first round trip of a strict write or a DEL: it asks a quorum for the key's greatest
 * timestamp, and takes a later one before any copy exists. Strict reads write back what they
 * return, so together they make each key a linearizable register for any number of writers.
 *
 * The answer goes to the node that holds the client's session, and not to the owner that mints. So
 * all copies of a forwarded write have one timestamp. A node that reaches no quorum itself lets an
 * owner ask for it.
 *
 * Source: Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", 1995;
 * Lynch and Shvartsman, "Robust emulation of shared memory using dynamic quorum-acknowledged
 * broadcasts", 1997, for several writers. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

enum { PAUSES = 64 }; /* in one request_timeout */

static void ask(struct node *node, struct request *request, struct round_slot *slot) {
    struct peer_message message = {.kind = PEER_READ,
                                   .request = request->number,
                                   .key = buffer_bytes(&request->key),
                                   .flags = PEER_FLAG_TIMESTAMP};
    admission_ask(node, request, slot->member, LANE_READ, request->number);
    if (!peer_send(node, slot->member, &message))
        quorum_round_take(&request->round, slot, false);
}

void write_query_fail(struct node *node, struct request *request) {
    const struct quorum *quorum = &request->round.quorum;
    MARK(node, QUERY_FAILED);
    const char *reason = route_write_obstacle(node, quorum, request->began);
    if (reason == NULL && quorum->witnesses != 0)
        reason = route_read_obstacle(node, quorum, request->began);
    if (reason == NULL)
        reason = route_why_unavailable(node, quorum->partition,
                                       "too few replicas of the key told its last timestamp");
    request_refuse(node, request, OPERATION_UNAVAILABLE, reason);
}

/* The replicas of a new cluster are in sync a few round trips after they take clients. So a node
 * that has just started asks again after a pause, instead of refusing its first writes. */
static bool waits_for_first_sync(struct node *node, struct request *request) {
    struct duration timeout = node->config.request_timeout;
    struct instant due = instant_after(node->now, (struct duration){timeout.nanoseconds / PAUSES});
    if (!instant_before(due, instant_after(node->started_at, timeout)) ||
        !instant_before(due, request->expires) ||
        route_write_obstacle(node, &request->round.quorum, request->began) != NULL)
        return false;
    deadlines_set(&node->deadlines, &request->timer, due);
    return true;
}

/* A DEL does not fail where a SET would succeed, so it needs no quorum here. */
static bool is_sloppy(const struct request *request) {
    return request->put.is_client_delete && !quorum_queries_first(&request->round.quorum);
}

bool write_query_judge(struct node *node, struct request *request) {
    CHECK(request->phase == REQUEST_QUERYING && request->put.stage == STAGE_UNORDERED);
    if (is_sloppy(request))
        return delete_end_query(node, request);
    if (quorum_round_query_is_met(&request->round)) {
        MARK(node, QUERY_ANSWERED, .key = buffer_bytes(&request->key), .number = request->number,
             .other = request->round.quorum.wished.w);
        return write_order_end_query(node, request);
    }
    if (quorum_round_awaited(&request->round) > 0)
        return false;
    if (!request->from_peer && !request->round.quorum.self_is_owner) {
        MARK(node, QUERY_FORWARDED);
        request_restart(node, request, ROUND_NONE);
        coordinator_hand(node, request);
    } else if (!waits_for_first_sync(node, request)) {
        write_query_fail(node, request);
    }
    return false;
}

struct query_answer query_answer_of(const struct replica_answer *own) {
    return (struct query_answer){own->status, own->known, {own->held}, own->is_live};
}

void write_query_note(struct put_state *put, struct query_answer answer) {
    if (timestamp_is_later(answer.latest, put->latest))
        put->has_seen_live = answer.is_live;
    else if (answer.latest.value == put->latest.value)
        put->has_seen_live |= answer.is_live;
    put->latest = timestamp_later(put->latest, answer.latest);
    put->deleted = timestamp_later(put->deleted, answer.deleted);
}

bool write_query_take(struct node *node, struct request *request, uint32_t member,
                      struct query_answer answer) {
    struct round_slot *slot = quorum_round_asked_slot(&request->round, member);
    if (slot == NULL)
        return false;
    if (answer.status == PEER_OK)
        write_query_note(&request->put, answer);
    if (answer.status != PEER_OTHER_MAP)
        quorum_round_take(&request->round, slot, answer.status == PEER_OK);
    else if (request_gives_map(node, member, &slot->refusals))
        ask(node, request, slot);
    return true;
}

/* True when its answer is enough, as with R = 1. */
static bool ask_self(struct node *node, struct request *request) {
    struct placement place = request_placement(node, request);
    struct replica_read read = {.key = buffer_bytes(&request->key),
                                .place = &place,
                                .timestamp_only = true,
                                .origin = {.kind = ORIGIN_REQUEST, .number = request->number}};
    struct replica_answer answer = replica_read(node, &read);
    return answer.origin.kind == ORIGIN_REQUEST &&
           write_query_take(node, request, node->self, query_answer_of(&answer)) &&
           (is_sloppy(request) ? delete_has_heard_enough(node, request)
                               : quorum_round_query_is_met(&request->round));
}

void write_query_ask(struct node *node, struct request *request) {
    struct quorum_round *round = &request->round;
    request_restart(node, request, ROUND_QUERY);
    quorum_round_open(round, route_readers(node, &round->quorum, request->began) &
                                 quorum_heard(&round->quorum));
    if (quorum_round_asked_slot(round, node->self) != NULL && ask_self(node, request))
        return;
    for (uint32_t i = 0; i < round->quorum.n; i++) {
        if (round->slots[i].state == SLOT_ASKED && !is_self(node, round->slots[i].member))
            ask(node, request, &round->slots[i]);
    }
}
