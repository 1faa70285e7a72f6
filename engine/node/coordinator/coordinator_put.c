#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/narration.h"

/* --- answering -------------------------------------------------------------------------------- */

static void answer_peer(struct node *node, const struct request *request) {
    struct version_vector context;
    struct peer_message reply = {
        .kind = PEER_PUT_REPLY,
        .request = request->tag,
        .status = request->newer.value != 0 ? PEER_OVERTAKEN : PEER_OK,
        .at = timestamp_later(request->latest, request->newer),
        .flags = (request->existed ? (uint32_t)PEER_FLAG_EXISTED : 0) |
                 (request->has_company ? (uint32_t)PEER_FLAG_MORE : 0),
        .context = coordinator_put_context(request, &context),
    };
    peer_reply(node, request->link, &reply);
}

void coordinator_put_complete(struct node *node, struct request *request) {
    struct version_vector context;
    vector_clear(&context);
    (void)coordinator_put_context(request, &context);
    context.latest = request->latest;
    struct operation_result result = {.status = OPERATION_OK,
                                      .context = &context,
                                      .existed = request->existed,
                                      .has_company = request->has_company};
    node->complete(node, request->link, request->tag, &result);
}

static void answer(struct node *node, struct request *request) {
    MARK_IF(
        node, request_is_exposed(request), WRITE_ACKNOWLEDGED, .key = buffer_bytes(&request->key),
        .number = request->dot.actor, .other = request->dot.counter,
        .value =
            bytes_of((uint8_t[]){request->wished.w, request->wished.dw, request->wished.pw}, 3));
    MARK_IF(node, request_is_update(request), UPDATE_ACKNOWLEDGED,
            .key = buffer_bytes(&request->key), .number = request->number,
            .value = buffer_bytes(&request->value));
    MARK_IF(node, request->primary_answers < request->answers, WRITE_ACKNOWLEDGED_BY_HINTS);
    MARK_IF(node, node->moving.phase != MOVING_NOT, WRITE_ACKNOWLEDGED_IN_MOVE);
    MARK_IF(node, request->keyspace->config.w_place == QUORUM_LOCAL, WRITE_QUORUM_LOCAL);
    MARK_IF(node, request->keyspace->config.w_place == QUORUM_EACH, WRITE_QUORUM_EACH);
    node->figures.writes++;
    request_move(node, request, REQUEST_ANSWERED);
    if (request_is_update(request))
        update_complete(node, request, buffer_bytes(&request->context));
    else if (request->from_peer)
        answer_peer(node, request);
    else
        coordinator_put_complete(node, request);
}

void coordinator_put_refuse(struct node *node, struct request *request,
                            enum operation_status status, const char *reason) {
    if (request_is_exposed(request) && status != OPERATION_IN_DOUBT) {
        MARK(node, REPEAT_REFUSED);
        status = OPERATION_IN_DOUBT;
        reason = "a replica may have the write, and the next try failed";
    } else if (request->stage == STAGE_UNORDERED && status == OPERATION_IN_DOUBT) {
        status = OPERATION_UNAVAILABLE;
        reason = "no owner of the key told its last timestamp";
    }
    coordinator_fail(node, request, status, reason);
    request_release(node, request);
}

static void answer_in_doubt(struct node *node, struct request *request, const char *reason) {
    MARK(node, WRITE_IN_DOUBT);
    request_move(node, request, REQUEST_ANSWERED);
    coordinator_fail(node, request, OPERATION_IN_DOUBT, reason);
}

/* --- the tail --------------------------------------------------------------------------------- */

static bool slot_is_covered(const struct request *request, uint32_t primary) {
    for (uint32_t i = 0; i < request->slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        if (slot->stands_for == primary && slot->state == SLOT_ANSWERED)
            return true;
    }
    return false;
}

void coordinator_put_finish(struct node *node, struct request *request) {
    bool sloppy = request->keyspace->config.sloppy;
    for (uint32_t i = 0; sloppy && i < request->n; i++) {
        uint32_t member = request->list[i];
        if (is_self(node, member) || slot_is_covered(request, i))
            continue;
        struct replica_write hint = {.key = buffer_bytes(&request->key),
                                     .object = buffer_bytes(&request->object),
                                     .target = node->member_ids[member]};
        MARK(node, COORDINATOR_KEEPS_HINT);
        (void)replica_write(node, &hint);
        if (!instant_before(node->replica->hints.owners_changed_at, request->began))
            hints_add_to_backlog(node, member);
    }
    request_release(node, request);
}

/* --- judging ---------------------------------------------------------------------------------- */

/* A write that was minted at once has its value only in the object. */
static void keep_value(struct request *request) {
    struct object object;
    bool decoded = object_decode(buffer_bytes(&request->object), &object);
    const struct sibling *written = object_sibling(&object, request->dot);
    CHECK(decoded && written != NULL);
    buffer_clear(&request->value);
    buffer_append(&request->value, written->value);
}

/* The request may be gone afterwards. */
static void judge(struct node *node, struct request *request) {
    if (request->phase == REQUEST_COLLECTING) {
        if (!quorum_of_write_is_met(request)) {
            if (!quorum_of_write_can_be_met(request))
                coordinator_put_ask_spared(node, request);
            if (!quorum_of_write_can_be_met(request))
                answer_in_doubt(node, request, coordinator_doubt(node, request));
        } else if (!write_order_needs_repeat(request)) {
            answer(node, request);
        } else {
            keep_value(request);
            if (write_order_repeat(node, request))
                return;
            answer_in_doubt(node, request, WRITE_ORDER_TOO_LATE);
        }
    }
    if (request->phase == REQUEST_ANSWERED && request_asked_count(request) == 0)
        coordinator_put_finish(node, request);
}

/* --- other owners ----------------------------------------------------------------------------- */

static void leave_to_owners(struct node *node, struct request *request) {
    MARK(node, WRITE_LEFT_TO_NEW_OWNERS);
    if (!coordinator_hand_over(node, request))
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "the key has moved to other nodes meanwhile");
}

static bool owes_answer(const struct request_slot *slot) {
    return slot->state == SLOT_ASKED && !coordinator_awaits_map(slot);
}

/* Those that have the write already count among the new owners, too; the others are asked. */
void coordinator_put_anew(struct node *node, struct request *request) {
    struct request_slot before[REQUEST_SLOTS_MAX];
    uint32_t count = request->slot_count;
    memcpy(before, request->slots, sizeof before);
    if (request->phase == REQUEST_QUERYING) {
        MARK(node, QUERY_RESTARTED);
        write_query_ask(node, request);
        return;
    }
    if (request->phase == REQUEST_MINTING && !request->self_is_owner) {
        leave_to_owners(node, request);
        return;
    }
    if (!request->self_is_owner)
        request->own_sync = OWN_SYNC_NONE;
    request->durable_answers = request->own_sync == OWN_SYNC_DONE;
    if (request->phase != REQUEST_COLLECTING)
        return;
    MARK(node, WRITE_REPLANNED);
    request->answers = request->primary_answers = 0;
    coordinator_put_ask(node, request);
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        for (uint32_t j = 0; j < count; j++) {
            if (before[j].member != slot->member || before[j].stands_for != j)
                continue;
            slot->was_asked_again = owes_answer(&before[j]) && slot->state == SLOT_ASKED;
            if (before[j].state != SLOT_ANSWERED)
                continue;
            slot->state = SLOT_ANSWERED;
            slot->is_durable = before[j].is_durable;
            request->answers++;
            request->primary_answers++;
            request->durable_answers = (uint8_t)(request->durable_answers + slot->is_durable);
        }
    }
    judge(node, request);
}

/* --- answers ---------------------------------------------------------------------------------- */

void coordinator_put_written(struct node *node, uint64_t number) {
    struct request *request = request_find(node, number);
    if (request == NULL || request->phase != REQUEST_WRITING)
        return;
    request_move(node, request, REQUEST_COLLECTING);
    coordinator_put_ask(node, request);
    judge(node, request);
}

void coordinator_put_take(struct node *node, struct request *request, uint32_t member,
                          enum peer_status status, bool durable, struct timestamp newer) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    if (status == PEER_OTHER_MAP && slot->was_asked_again) {
        slot->was_asked_again = false;
        return;
    }
    if (status == PEER_OTHER_MAP && coordinator_put_ask_behind(node, request, slot))
        return;
    request->newer = timestamp_later(request->newer, newer);
    bool done = status == PEER_OK;
    slot->state = done ? SLOT_ANSWERED : SLOT_FAILED;
    slot->is_full = status == PEER_NO_SPACE;
    if (done && request_slot_counts(request, slot)) {
        request->answers++;
        request->durable_answers = (uint8_t)(request->durable_answers + durable);
        slot->is_durable = durable;
        request->primary_answers =
            (uint8_t)(request->primary_answers + request_slot_is_primary(request, slot));
    } else if (!done) {
        request->slots[slot->stands_for].has_stand_in = false;
        coordinator_put_ask_stand_in(node, request, slot->stands_for);
        coordinator_put_ask_without(node, request, (uint32_t)(slot - request->slots));
    }
    judge(node, request);
}

void coordinator_put_self(struct node *node, struct request *request, enum peer_status status,
                          bool durable_part) {
    if (!durable_part) {
        coordinator_put_take(node, request, node->self, status, false, (struct timestamp){0});
    } else if (request->own_sync == OWN_SYNC_AWAITED) {
        request->own_sync = OWN_SYNC_DONE;
        request->durable_answers++;
        judge(node, request);
    }
}

void coordinator_put_lost(struct node *node, struct request *request, uint32_t member) {
    if (request->phase == REQUEST_QUERYING)
        write_query_take(node, request, member, PEER_FAILED, (struct timestamp){0});
    else
        coordinator_put_take(node, request, member, PEER_FAILED, false, (struct timestamp){0});
}

void coordinator_put_hedge(struct node *node, struct request *request) {
    if (request->phase == REQUEST_WRITING) {
        MARK(node, WRITE_OVERTAKES_LOG);
        replica_stop_awaiting_log(node);
        return;
    }
    if (request->phase == REQUEST_QUERYING && request_asked_count(request) == 0) {
        write_query_ask(node, request);
        return;
    }
    if (request->phase == REQUEST_QUERYING || request->phase == REQUEST_MINTING)
        return;
    for (uint8_t i = 0; i < request->n; i++) {
        const struct request_slot *slot = &request->slots[i];
        if (slot->state != SLOT_ASKED || is_self(node, slot->member))
            continue;
        /* To another data centre the distance alone may take longer, and the client has its answer
         * already. */
        if (request->phase == REQUEST_ANSWERED && !relay_is_near(node, slot->member))
            continue;
        MARK(node, WRITE_HEDGED);
        if (slot->relay == i && node->config.hedge_after.nanoseconds != 0)
            coordinator_put_ask_stand_in(node, request, i);
        coordinator_put_ask_without(node, request, slot->relay);
    }
    if (request->phase == REQUEST_COLLECTING)
        coordinator_put_ask_spared_late(node, request);
}

void coordinator_put_expire(struct node *node, struct request *request) {
    switch (request->phase) {
    case REQUEST_QUERYING:
        write_query_fail(node, request);
        return;
    case REQUEST_MINTING:
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "this node's store did not answer in time");
        return;
    case REQUEST_WRITING:
    case REQUEST_COLLECTING:
        answer_in_doubt(node, request, coordinator_doubt(node, request));
        break;
    case REQUEST_ANSWERED:
        break;
    case REQUEST_FREE:
    case REQUEST_READING:
    case REQUEST_HANDED:
    case REQUEST_AWAITING_MAP:
    case REQUEST_ROUTING:
    case REQUEST_DELEGATED:
    case REQUEST_APPLYING:
    case REQUEST_REPAIRING:
    case REQUEST_PHASES:
        CHECK_UNREACHABLE("a put is never in this phase");
    }
    coordinator_put_finish(node, request);
}
