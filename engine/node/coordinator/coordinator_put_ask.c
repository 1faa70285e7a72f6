/* How a put is sent to its replicas, and to those that stand in for them. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

/* Before the client has its answer, a replica is told which sibling is new: it reports what is
 * newer than that. Afterwards it takes the object like any repair. */
static struct peer_message write_message(const struct request *request) {
    struct peer_message message = {
        .kind = PEER_WRITE,
        .request = request->number,
        .key = buffer_bytes(&request->key),
        .payload = buffer_bytes(&request->object),
        .flags = request->dw > 0 ? (uint32_t)PEER_FLAG_DURABLE : 0,
    };
    if (request->phase != REQUEST_ANSWERED)
        message.dot = request->dot;
    return message;
}

/* A stand-in takes the write as a hint. */
static void ask(struct node *node, struct request *request, struct request_slot *slot) {
    struct peer_message message = write_message(request);
    const struct request_slot *owner = &request->slots[slot->stands_for];
    if (slot != owner) {
        message.request = request->fallback_number;
        message.flags |= PEER_FLAG_HINT;
        message.member = node->member_ids[owner->member];
    }
    slot->state = peer_send(node, slot->member, &message) ? SLOT_ASKED : SLOT_FAILED;
}

void coordinator_put_ask_stand_in(struct node *node, struct request *request, uint8_t primary) {
    if (request->slots[primary].has_stand_in)
        return;
    uint32_t member = coordinator_next_fallback(node, request, primary);
    if (member == MEMBER_NONE)
        return;
    struct request_slot *slot = &request->slots[request->slot_count++];
    *slot = (struct request_slot){.member = (uint16_t)member,
                                  .stands_for = primary,
                                  .relay = (uint8_t)(slot - request->slots)};
    MARK(node, FALLBACK_ASKED);
    ask(node, request, slot);
    request->slots[primary].has_stand_in = slot->state == SLOT_ASKED;
}

/* The object is encoded once, and the same frame goes to every replica. The other frame is for
 * those that pass it on. */
static struct bytes frame_for(const struct node *node, const struct request *request,
                              bool passes_on, struct buffer frames[2]) {
    struct buffer *frame = &frames[passes_on];
    if (frame->size == 0) {
        struct peer_message message = write_message(request);
        message.flags |= passes_on ? (uint32_t)PEER_FLAG_PASS_ON : 0;
        message.clock = node->clock.last;
        message.map = node->map;
        peer_message_encode(&message, frame);
    }
    return buffer_bytes(frame);
}

/* Fills the owners' slots. Returns those that can be asked, a bit for each. */
static uint32_t open_slots(struct node *node, struct request *request) {
    uint32_t usable = 0;
    for (uint32_t i = 0; i < request->n; i++) {
        uint32_t member = request->list[i];
        bool is_usable =
            is_self(node, member) || peer_is_usable_since(node, member, request->began);
        usable |= (uint32_t)is_usable << i;
    }
    /* Without hints, one that is spared would lack the write until anti-entropy comes. */
    bool keeps_hints =
        request->keyspace->config.sloppy && node->config.handoff_interval.nanoseconds != 0;
    uint32_t spared = keeps_hints ? admission_spare(node, request, usable, QUORUM_OF_WRITE) : 0;
    usable &= ~spared;
    for (uint32_t i = 0; i < request->n; i++) {
        uint32_t member = request->list[i];
        bool can_be_asked = (usable >> i & 1) != 0;
        request->slots[i] = (struct request_slot){.member = (uint16_t)member,
                                                  .stands_for = (uint8_t)i,
                                                  .relay = (uint8_t)i,
                                                  .is_spared = (spared >> i & 1) != 0,
                                                  .state = can_be_asked ? SLOT_ASKED : SLOT_FAILED};
        if (can_be_asked && !is_self(node, member))
            admission_ask(node, request, member);
    }
    request->slot_count = request->n;
    request_renumber_fallbacks(request);
    return usable;
}

static bool spares_any(const struct request *request) {
    for (uint32_t i = 0; i < request->n; i++) {
        if (request->slots[i].is_spared)
            return true;
    }
    return false;
}

void coordinator_put_ask(struct node *node, struct request *request) {
    struct buffer frames[2] = {{0}, {0}};
    uint32_t usable = open_slots(node, request), relays = 0;
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->state == SLOT_ASKED)
            slot->relay = (uint8_t)relay_place(node, request, i, usable);
        relays |= slot->relay == i ? 0 : 1u << slot->relay;
    }
    for (uint32_t i = 0; i < request->n; i++) {
        const struct request_slot *slot = &request->slots[i];
        if (slot->state == SLOT_ASKED && slot->relay == i && !is_self(node, slot->member))
            peer_send_frame(node, slot->member,
                            frame_for(node, request, (relays >> i & 1) != 0, frames));
    }
    /* A relay may be cut off from an owner that this node reaches, and does not say so. */
    if (relays != 0 || spares_any(request))
        request_hedge_in_any_case(node, request);
    buffer_deinit(&frames[0]);
    buffer_deinit(&frames[1]);
    for (uint8_t i = 0; i < request->n; i++) {
        if (request->slots[i].state == SLOT_FAILED)
            coordinator_put_ask_stand_in(node, request, i);
    }
}

void coordinator_put_ask_spared(struct node *node, struct request *request) {
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->is_spared && slot->state == SLOT_FAILED)
            ask(node, request, slot);
        slot->is_spared = false;
    }
}

void coordinator_put_ask_spared_late(struct node *node, struct request *request) {
    struct duration half = {duration_between(request->began, request->expires).nanoseconds / 2};
    struct instant due = instant_after(request->began, half);
    if (instant_reached(node->now, due))
        coordinator_put_ask_spared(node, request);
    else if (spares_any(request))
        deadlines_set(&node->deadlines, &request->timer, due);
}

void coordinator_put_ask_without(struct node *node, struct request *request, uint32_t relay) {
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->relay != relay || i == relay || slot->state != SLOT_ASKED)
            continue;
        MARK(node, RELAY_BYPASSED);
        slot->relay = (uint8_t)i;
        ask(node, request, slot);
        if (slot->state == SLOT_FAILED)
            coordinator_put_ask_stand_in(node, request, (uint8_t)i);
    }
}

bool coordinator_put_ask_behind(struct node *node, struct request *request,
                                struct request_slot *slot) {
    if (!coordinator_gives_map(node, slot))
        return request->phase != REQUEST_ANSWERED;
    ask(node, request, slot);
    return slot->state == SLOT_ASKED;
}
