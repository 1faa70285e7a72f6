#include "engine/node/peers/write_floor.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

void write_floor_tell(struct node *node, uint32_t member, bool may_keep_last_copies) {
    struct buffer seals = {0};
    seals_encode(&node->seals, &seals);
    struct peer_message message = {.kind = PEER_FLOOR,
                                   .status = node->identity.is_valid ? PEER_OK : PEER_NOT_HELD,
                                   .at = node->clock.floor,
                                   .payload = buffer_bytes(&seals)};
    message.last_copies = may_keep_last_copies && cluster_allows(node, PROTOCOL_ACTORS);
    (void)peer_send(node, member, &message);
    buffer_deinit(&seals);
}

/* The first map follows from the settings, so every node has it. */
bool write_floor_is_heard(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    return peer->has_told_floor && (peer->floor_map <= 1 || peer->floor_map <= node->map);
}

/* A member that was given up judges no write any more. */
static bool is_awaited(const struct node *node, uint32_t member) {
    return !is_self(node, member) && !write_floor_is_heard(node, member) &&
           member_parting(node, member) != MEMBER_IS_LOST;
}

bool write_floor_is_confirmed(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_awaited(node, member))
            return false;
    }
    return true;
}

/* A valid member, or all members. */
static bool has_heard_enough(const struct node *node) {
    bool has_heard_all = true;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_awaited(node, member))
            has_heard_all = false;
        else if (!is_self(node, member) && write_floor_is_heard(node, member) &&
                 node->peers->members[member]->floor_is_valid)
            return true;
    }
    return has_heard_all;
}

/* The note of this life saves the floor together with the bit. */
static void become_valid(struct node *node) {
    MARK(node, WRITE_FLOOR_KNOWN);
    node->identity.is_valid = true;
    identity_changed(node);
    narrate(node, NOTE_INFO, "knows how new its writes must be, and takes them for all keys");
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && node->peers->members[member]->phase == PEER_READY)
            write_floor_tell(node, member, true); /* which vouches for nothing */
    }
}

bool write_floor_hear(struct node *node, uint32_t member, const struct peer_message *message) {
    struct reader reader = reader_of(message->payload);
    struct seals told = seals_decode(&reader);
    if (reader.failed || (message->status != PEER_OK && message->status != PEER_NOT_HELD))
        return false;
    for (uint32_t i = 0; i < told.count; i++)
        if (seals_hear(&node->seals, told.known[i]))
            identity_changed(node);
    logical_clock_raise_floor(&node->clock, message->at);
    logical_clock_observe(&node->clock, message->clock, node->wall);
    struct peer *peer = node->peers->members[member];
    peer->has_told_floor = true;
    peer->floor_is_valid = message->status == PEER_OK;
    peer->floor_map = message->map;
    if (!node->identity.is_valid && has_heard_enough(node))
        become_valid(node);
    return true;
}

void write_floor_look(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        logical_clock_raise_floor(&node->clock,
                                  membership_horizon(node->membership, member)->promised);
    if (!node->identity.is_valid && has_heard_enough(node))
        become_valid(node);
}

static bool knows_of_a_newer_map(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_awaited(node, member) && node->peers->members[member]->has_told_floor)
            return true;
    }
    return false;
}

bool write_floor_allows(const struct node *node, const uint16_t *owners, uint32_t count) {
    /* A map that it waited for may have come since the last heartbeat. */
    if (node->identity.is_valid || has_heard_enough(node))
        return true;
    for (uint32_t i = 0; i < count; i++) {
        if (is_awaited(node, owners[i]))
            return false;
    }
    return !knows_of_a_newer_map(node);
}
