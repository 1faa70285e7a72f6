#include "engine/node/peers/greeting.h"

#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

void greeting_say(struct node *node, struct node_link *link) {
    struct peer_message hello = {
        .kind = PEER_HELLO,
        .clock = node->clock.last,
        .version = PEER_PROTOCOL_VERSION,
        .cluster = node->config.cluster,
        .secret = node->config.password,
        .member = node->member_ids[node->self],
        .incarnation = node->identity.incarnation,
        .digest = node->layout_digest,
        .dot = {.actor = node->identity.actor, .counter = 1},
        .seal = node->seals.own,
    };
    peer_message_encode(&hello, link_output(node, link));
}

/* Takes the same time wherever the two differ. */
static bool secrets_are_equal(struct bytes left, struct bytes right) {
    uint32_t difference = left.size != right.size;
    for (size_t i = 0; i < left.size; i++)
        difference |= (uint32_t)left.data[i] ^ (right.size == 0 ? 1 : right.data[i % right.size]);
    return difference == 0;
}

/* Also tells the dialling member what is remembered of it here: its own disk may be an old copy. */
static void welcome(struct node *node, struct node_link *link, enum peer_status status) {
    struct peer_message message = {
        .kind = PEER_WELCOME,
        .clock = node->clock.last,
        .status = status,
        .version = PEER_PROTOCOL_VERSION,
        .member = node->member_ids[node->self],
        .incarnation = node->identity.incarnation,
        .seal = status == PEER_OK ? node->seals.known[0] : (struct siphash_key){{0}},
    };
    if (link->member != MEMBER_NONE)
        message.digest = membership_incarnation(node->membership, link->member);
    if (link->member != MEMBER_NONE)
        message.dot = node->peers->members[link->member]->met;
    struct buffer payload = {0};
    if (status == PEER_OTHER_LAYOUT)
        layout_encode(&node->layout, &payload);
    if (status == PEER_OTHER_MAP)
        buffer_append(&payload, buffer_bytes(&node->peers->settings_match.map_told));
    if (status == PEER_OK) {
        buffer_put_u64(&payload,
                       membership_horizon(node->membership, link->member)->promised.value);
        buffer_put_u64(&payload, node->map);
    }
    if (payload.size <= PEER_WELCOME_FRAME_MAX - PEER_SMALL_FRAME_MAX)
        message.payload = buffer_bytes(&payload);
    peer_message_encode(&message, link_output(node, link));
    buffer_deinit(&payload);
}

struct timestamp greeting_promise(const struct peer_message *welcome) {
    struct reader payload = reader_of(welcome->payload);
    struct timestamp promised = {reader_u64(&payload)};
    return payload.failed ? (struct timestamp){0} : promised;
}

/* The version of the map that the sender goes by. */
static uint64_t map_of(const struct peer_message *welcome) {
    struct reader payload = reader_of(welcome->payload);
    (void)reader_u64(&payload);
    uint64_t map = reader_u64(&payload);
    return payload.failed ? 0 : map;
}

/* Parts with a peer that knows the password and places keys by other settings. It is told this
 * node's settings, and tells its own when this node dials it. */
static void part_with(struct node *node, struct node_link *link, uint32_t member) {
    welcome(node, link, PEER_OTHER_LAYOUT);
    if (member != MEMBER_NONE)
        settings_match_hears(node, member, false);
    else if (unknown_peers_may_be_told(node))
        narrate(node, NOTE_WARNING, "refuses a peer that is none of its members");
}

static bool take_hello(struct node *node, struct node_link *link,
                       const struct peer_message *message) {
    if (message->kind != PEER_HELLO)
        return false;
    uint32_t member = member_of_id(node, message->member);
    bool trusted = secrets_are_equal(message->secret, node->config.password);
    bool ours = message->version == PEER_PROTOCOL_VERSION &&
                bytes_equal(message->cluster, node->config.cluster);
    if (!trusted || !ours || is_self(node, member)) {
        welcome(node, link, PEER_REFUSED);
        if (unknown_peers_may_be_told(node))
            narrate(node, NOTE_WARNING,
                    "refuses a peer: another cluster, password or version, or its own name");
        return false;
    }
    if (member == MEMBER_NONE && settings_match_was_removed(node, message->member)) {
        welcome(node, link, PEER_OTHER_MAP);
        return false;
    }
    if (member == MEMBER_NONE && message->digest == node->layout_digest)
        settings_match_meets_unknown(node);
    if (member == MEMBER_NONE || message->digest != node->layout_digest) {
        part_with(node, link, member);
        return false;
    }
    settings_match_hears(node, member, true);
    struct peer *peer = node->peers->members[member];
    if (peer->accepted != NULL)
        link_close(node, peer->accepted);
    peer->accepted = link;
    link->member = member;
    link->greeted = true;
    welcome(node, link, PEER_OK);
    peer_note_dot(peer, message->dot);
    peer_hear_seal(node, message);
    peer_has_come(node, member);
    return true;
}

static bool take_welcome(struct node *node, struct node_link *link,
                         const struct peer_message *message) {
    bool accepted = message->kind == PEER_WELCOME && message->status == PEER_OK &&
                    message->version == PEER_PROTOCOL_VERSION &&
                    message->member == node->member_ids[link->member];
    if (message->kind == PEER_WELCOME && message->status == PEER_OTHER_LAYOUT) {
        settings_match_is_told(node, link->member, message->payload);
        return false;
    }
    if (message->kind == PEER_WELCOME && message->status == PEER_OTHER_MAP)
        return true;
    if (!accepted) {
        narrate_member(node, NOTE_WARNING, link->member, "refuses this node");
        return false;
    }
    settings_match_hears(node, link->member, true);
    struct peer *peer = node->peers->members[link->member];
    peer->map = map_of(message);
    peer_hear_seal(node, message);
    link->greeted = true;
    peer->phase = PEER_READY;
    deadlines_cancel(&node->deadlines, &peer->timer);
    membership_answered(node->membership, link->member, node->now);
    peer_watch(node, link->member);
    narrate_member(node, NOTE_INFO, link->member, "is linked");
    return true;
}

/* Nothing of a frame is believed before its sender has been let in, not even what time it is. */
bool greeting_take(struct node *node, struct node_link *link, const struct peer_message *message) {
    bool accepted =
        link->dialled ? take_welcome(node, link, message) : take_hello(node, link, message);
    if (accepted && link->greeted)
        logical_clock_observe(&node->clock, message->clock, node->wall);
    return accepted;
}
