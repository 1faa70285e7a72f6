#include "engine/node/peers/write_floor.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

void write_floor_tell(struct node *node, uint32_t member, const struct floor_news *news) {
    struct buffer seals = {0};
    seals_encode(&node->seals, &seals);
    struct peer_message message = {.kind = PEER_FLOOR,
                                   .status = node->identity.is_valid ? PEER_OK : PEER_NOT_HELD,
                                   .at = node->clock.floor,
                                   .ballot = node->identity.ceiling.value,
                                   .gaps = news->gaps,
                                   .statement = news->statement,
                                   .positions = news->positions,
                                   .last_copies = news->may_keep_last_copies,
                                   .lacks_mark = !node->identity.is_marked,
                                   .payload = buffer_bytes(&seals)};
    /* A floor without gaps only announces a confirmation, and repeats the incomplete ranges. */
    struct buffer *told = &node->peers->members[member]->told_incomplete;
    if (news->gaps.size > 0) {
        buffer_clear(told);
        buffer_append(told, news->incomplete);
    }
    message.incomplete = buffer_bytes(told);
    (void)peer_send(node, member, &message);
    buffer_deinit(&seals);
}

/* The first map follows from the settings, so every node has it. */
bool write_floor_is_heard(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    return peer->has_told_floor && (peer->floor_map <= 1 || peer->floor_map <= node->map);
}

bool write_floor_is_awaited(const struct node *node, uint32_t member) {
    return !is_self(node, member) && !write_floor_is_heard(node, member) &&
           member_parting(node, member) != MEMBER_IS_LOST;
}

bool write_floor_has_heard_all(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (write_floor_is_awaited(node, member))
            return false;
    }
    return !newer_members_are_awaited(node);
}

void write_floor_forget_all(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        node->peers->members[member]->has_told_floor = false;
}

bool write_floor_awaits_map(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (write_floor_is_awaited(node, member) && node->peers->members[member]->has_told_floor)
            return true;
    }
    return false;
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
    buffer_clear(&peer->floor_gaps);
    if (peer->floor_is_valid)
        buffer_append(&peer->floor_gaps, message->gaps);
    peer->directory = told.own.words[0];
    peer->floor_map = message->map;
    gate_look(node);
    return true;
}

void write_floor_look(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        logical_clock_raise_floor(&node->clock,
                                  membership_horizon(node->membership, member)->promised);
    gate_look(node);
}

/* A replica that does not know of a move raises the watermark without asking the next ones. */
static bool has_told_as_replica(const struct node *node, uint32_t member, uint16_t partition,
                                bool both_were_replicas) {
    uint64_t since = node->history == NULL ? 0 : node->history[partition].since;
    return write_floor_is_heard(node, member) &&
           (both_were_replicas || node->peers->members[member]->floor_map >= since);
}

static bool was_in_sync(const struct peer *peer, uint16_t partition) {
    struct reader reader = reader_of(buffer_bytes(&peer->floor_gaps));
    for (uint64_t left = reader_varint(&reader); left > 0 && !reader.failed; left--) {
        if (reader_varint(&reader) == partition)
            return false;
    }
    return reader_finished(&reader);
}

/* Where all members are replicas, none is left out but a next one. A sole replica is not cleared:
 * nobody could tell its floor to a next replica while it is down. */
bool write_floor_may_be_local(const struct node *node, uint16_t partition) {
    if (node->config.anti_entropy_interval.nanoseconds == 0)
        return false;
    const struct moving_list *move = moving_list_of(&node->moving, partition, KEYS_ANY);
    if (move != NULL)
        return move->before > 1;
    uint32_t replicas = preference_of(node, partition, KEYS_ANY).owners;
    return replicas > 1 && replicas < members_count(node);
}

bool write_floor_covers_partition(const struct node *node, uint16_t partition, uint32_t key_class) {
    if (!write_floor_may_be_local(node, partition))
        return true;
    struct preference replicas = preference_of(node, partition, key_class);
    const struct moving_list *move = moving_list_of(&node->moving, partition, key_class);
    uint32_t former = move == NULL ? replicas.owners : move->before;
    bool was_replica = owner_place(node, partition, key_class, node->self) < former;
    bool has_heard_all = true;
    for (uint32_t place = 0; place < replicas.owners; place++) {
        uint32_t member = replicas.list[place];
        if (is_self(node, member) || member_parting(node, member) == MEMBER_IS_LOST)
            continue;
        if (!has_told_as_replica(node, member, partition, was_replica && place < former))
            has_heard_all = false;
        else if (was_in_sync(node->peers->members[member], partition))
            return true;
    }
    return has_heard_all;
}
