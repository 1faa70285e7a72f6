/* The first round trip of a strict write: it asks a quorum for the key's greatest timestamp, and
 * takes a later one before any copy exists. Strict reads write back what they return, so together
 * they make each key a linearizable register for any number of writers.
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

/* A client that asks for fewer copies than a majority wants its write taken without one. */
bool write_query_is_needed(const struct request *plan) {
    const struct keyspace_config *keyspace = &plan->keyspace->config;
    uint32_t w = plan->wished.w < keyspace->w ? plan->wished.w : keyspace->w;
    return keyspace->strict && !keyspace->sloppy && keyspace->r + keyspace->w > keyspace->n &&
           2 * w > keyspace->n;
}

/* R replicas meet every write quorum, and so do W. While a partition moves only R are sure to
 * include one that refuses an outdated map (docs/map.md). */
static bool has_quorum(const struct request *request) {
    bool moves = request->sides[0].owners != 0;
    return quorum_of_read_is_met(request, false) ||
           (!moves && request->answers >= request->w && quorum_has_heard_own(request));
}

static void ask(struct node *node, struct request *request, struct request_slot *slot) {
    struct peer_message message = {.kind = PEER_READ,
                                   .request = request->number,
                                   .key = buffer_bytes(&request->key),
                                   .flags = PEER_FLAG_TIMESTAMP};
    admission_ask(node, request, slot->member);
    if (!peer_send(node, slot->member, &message))
        slot->state = SLOT_FAILED;
}

void write_query_fail(struct node *node, struct request *request) {
    struct bytes centre = {0};
    MARK(node, QUERY_FAILED);
    const char *reason =
        coordinator_put_reaches_enough(node, request, &centre)
            ? coordinator_why_unavailable(node, request->partition,
                                          "too few owners of the key told its last timestamp")
            : coordinator_too_few(node, centre);
    coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE, reason);
}

void write_query_finish(struct node *node, struct request *request) {
    if (request->from_peer) {
        struct peer_message reply = {
            .kind = PEER_PUT_REPLY, .request = request->tag, .at = request->latest};
        peer_reply(node, request->link, &reply);
        request_release(node, request);
        return;
    }
    bool is_behind = !timestamp_is_later(request->at, request->latest);
    MARK_IF(node, is_behind, QUERY_RAISES_TIMESTAMP);
    if (is_behind && !write_order_pass(node, request, request->latest)) {
        coordinator_put_refuse(node, request, OPERATION_BUSY, WRITE_ORDER_TOO_LATE);
        return;
    }
    request_set_stage(request, STAGE_ORDERED);
    coordinator_put_resume(node, request);
}

/* The replicas of a new cluster are in sync a few round trips after they take clients. So a node
 * that has just started asks again after a pause, instead of refusing its first writes. */
static bool waits_for_first_sync(struct node *node, struct request *request) {
    struct duration timeout = node->config.request_timeout;
    struct instant due = instant_after(node->now, (struct duration){timeout.nanoseconds / PAUSES});
    if (!instant_before(due, instant_after(node->started_at, timeout)) ||
        !instant_before(due, request->expires) ||
        !coordinator_put_reaches_enough(node, request, NULL))
        return false;
    deadlines_set(&node->deadlines, &request->timer, due);
    return true;
}

static void judge(struct node *node, struct request *request) {
    CHECK(request->phase == REQUEST_QUERYING && request->stage == STAGE_UNORDERED);
    if (has_quorum(request)) {
        MARK(node, QUERY_ANSWERED, .key = buffer_bytes(&request->key), .number = request->number,
             .other = request->wished.w);
        write_query_finish(node, request);
    } else if (request_asked_count(request) > 0) {
        return;
    } else if (request->from_peer || request->self_is_owner) {
        if (!waits_for_first_sync(node, request))
            write_query_fail(node, request);
    } else {
        MARK(node, QUERY_FORWARDED);
        request_restart(node, request);
        coordinator_hand(node, request);
    }
}

void write_query_take(struct node *node, struct request *request, uint32_t member,
                      enum peer_status status, struct timestamp latest) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    if (status == PEER_OK) {
        slot->state = SLOT_ANSWERED;
        request->primary_answers = ++request->answers;
        request->latest = timestamp_later(request->latest, latest);
    } else if (status != PEER_OTHER_MAP) {
        slot->state = SLOT_FAILED;
    } else if (coordinator_gives_map(node, slot)) {
        ask(node, request, slot);
    }
    judge(node, request);
}

static void ask_self(struct node *node, struct request *request) {
    struct replica_read read = {.key = buffer_bytes(&request->key),
                                .timestamp_only = true,
                                .origin = {.kind = ORIGIN_REQUEST, .number = request->number}};
    struct replica_answer answer = replica_read(node, &read);
    coordinator_answered(node, &answer);
}

void write_query_ask(struct node *node, struct request *request) {
    request_restart(node, request);
    request->slot_count = request->n;
    uint32_t asked = 0;
    for (uint32_t i = 0; i < request->n; i++)
        asked |= (uint32_t)coordinator_can_read(node, request, i) << i;
    asked &= request->readers;
    for (uint8_t i = 0; i < request->n; i++) {
        bool is_asked = (asked >> i & 1) != 0;
        request->slots[i] = (struct request_slot){.member = request->list[i],
                                                  .stands_for = i,
                                                  .state = is_asked ? SLOT_ASKED : SLOT_FAILED};
    }
    /* This node first: with R = 1 its answer is enough. */
    uint64_t number = request->number;
    if (request_asked_slot(request, node->self) != NULL)
        ask_self(node, request);
    if (request->number != number)
        return;
    for (uint32_t i = 0; i < request->n; i++) {
        if (request->slots[i].state == SLOT_ASKED && !is_self(node, request->slots[i].member))
            ask(node, request, &request->slots[i]);
    }
    judge(node, request);
}

void write_query_begin(struct node *node, struct request *request) {
    request_move(node, request, REQUEST_QUERYING);
    request_set_stage(request, STAGE_UNORDERED);
    write_query_ask(node, request);
}
