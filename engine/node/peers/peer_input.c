#include "engine/node/peers/peer_input.h"

#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/certified.h"
#include "engine/node/peers/other_version.h"
#include "engine/node/peers/peers.h"

/* A peer may send nothing but a greeting until it has been let in. A greeting is small, so this
 * node never keeps much for a stranger. */
static bool may_go_on(const struct node_link *link, struct bytes frame) {
    if (link->greeted || peer_message_may_be(frame, PEER_PROOF))
        return true;
    if (link->dialled)
        return peer_message_may_be(frame, PEER_INTRODUCTION) ||
               peer_message_may_be(frame, PEER_WELCOME);
    if (link->map_offer.is_awaited)
        return peer_message_may_be(frame, PEER_WELCOME);
    return peer_message_may_be(frame, PEER_HELLO) &&
           (!link->dial_back.is_waiting || frame.size <= PEER_SMALL_FRAME_MAX);
}

/* A large answer is a sign of life long before it is complete, as long as it comes along: a frame
 * that has announced megabytes and gets a few bytes now and then would otherwise hold up all that
 * follows it for ever. `left` bytes wait for the rest of theirs. */
static bool comes_along(struct node_link *link, size_t taken, size_t left) {
    bool grows = left >= link->input_noted + LINK_PROGRESS_BYTES;
    if (taken > 0 || grows)
        link->input_noted = left;
    return link->greeted && (taken > 0 || grows);
}

/* On a slow link a frame may take far longer than its sender waits for an answer. It would then
 * give the link up and begin anew, for ever. So this node tells it now and then that its bytes
 * arrive. A frame whose size was damaged on the way never ends: it swallows what comes behind it,
 * which is little, and so at its pace it would take too long. */
static void tell_that_it_comes_along(struct node *node, struct node_link *link,
                                     struct bytes frame) {
    struct reader reader = reader_of(frame);
    uint64_t size = reader_u32(&reader);
    uint64_t since = duration_between(link->frame_began, node->now).nanoseconds / 1000000;
    if (since * size > (uint64_t)LINK_FRAME_SECONDS_MAX * 1000 * frame.size)
        return;
    if (!instant_reached(node->now, instant_after(link->told, node->config.gossip_interval)))
        return;
    link->told = node->now;
    struct peer_message message = {
        .kind = PEER_PROBE_REPLY, .status = PEER_OK, .member = node->member_ids[node->self]};
    peer_reply(node, link->id, &message);
}

static uint64_t unfinished(const struct node_link *link) {
    return link == NULL ? 0 : link->input.size;
}

/* A frame may be large, but not many at once: members that each begin one and do not end it would
 * fill this node's memory. Together they have room for one of the largest; beyond it the link that
 * holds most is given up, to be dialled anew. */
static bool holds_too_much(const struct node *node, const struct node_link *link) {
    uint64_t sum = 0, most = 0;
    if (link->input.size < LINK_INPUT_SMALL)
        return false;
    for (uint32_t i = 0; members_next(node, &i); i++) {
        uint64_t dialled = unfinished(node->peers->members[i]->dialled);
        uint64_t accepted = unfinished(node->peers->members[i]->accepted);
        sum += dialled + accepted;
        most = dialled > most ? dialled : most;
        most = accepted > most ? accepted : most;
    }
    return sum > PEER_FRAME_MAX && link->input.size == most;
}

/* What is left waits for the rest of its frame. */
static void end(struct node *node, const struct peer_input *input) {
    struct node_link *link = input->link;
    struct bytes left = bytes_slice(input->bytes, input->taken, input->bytes.size - input->taken);
    bool is_alive = comes_along(link, input->taken, left.size);
    if (is_alive && link->dialled)
        membership_answered(membership_to_change(node), link->member, node->now);
    else if (is_alive)
        membership_heard_from(membership_to_change(node), link->member, node->now);
    if (input->taken > 0 || !input->is_continued)
        link->frame_began = node->now;
    else if (is_alive && !link->dialled)
        tell_that_it_comes_along(node, link, input->bytes);
    if (input->is_continued)
        buffer_consume(&link->input, input->taken);
    else
        buffer_append(&link->input, left);
    link_count(node, link);
    if (holds_too_much(node, link)) {
        narrate_member(node, NOTE_WARNING, link->member, "sends too much at once");
        peer_give_up(node, link);
    }
}

struct peer_input peer_receive(struct node_link *link, struct bytes bytes) {
    bool is_continued = link->input.size > 0;
    if (is_continued)
        buffer_append(&link->input, bytes);
    return (struct peer_input){.link = link,
                               .bytes = is_continued ? buffer_bytes(&link->input) : bytes,
                               .is_continued = is_continued};
}

/* A link begins with a greeting, and has no other. */
static bool take(struct node *node, struct node_link *link, const struct peer_message *message) {
    if (message->kind == PEER_INTRODUCTION)
        return introduction_take(node, link, message);
    if (!link->greeted)
        return greeting_take(node, link, message);
    logical_clock_observe(&node->clock, message->clock, node->wall);
    return message->kind != PEER_HELLO && message->kind != PEER_WELCOME;
}

/* The next frame that is no step of the proof, and of a kind that this program knows. */
static enum peer_frame_status decode_next(struct node *node, struct peer_input *input, size_t *used,
                                          struct peer_message *message) {
    struct node_link *link = input->link;
    /* Ends: each round takes a frame out of the input. */
    for (;; input->taken += *used) {
        struct bytes rest =
            bytes_slice(input->bytes, input->taken, input->bytes.size - input->taken);
        if (!link->greeted)
            other_version_log(node, link, rest);
        enum peer_frame_status status =
            may_go_on(link, rest) ? peer_message_decode(rest, used, message) : PEER_FRAME_CORRUPT;
        if (status == PEER_FRAME_UNKNOWN)
            continue;
        if (status != PEER_FRAME_OK)
            return status;
        peer_message_limit(message, protocol_newest(node));
        if (!certified_allows(node, link, message))
            return PEER_FRAME_CORRUPT;
        enum proof_verdict verdict = peer_proof_take(node, link, message);
        if (verdict != PROOF_TAKEN)
            return verdict == PROOF_PASSES ? PEER_FRAME_OK : PEER_FRAME_CORRUPT;
    }
}

bool peer_next_message(struct node *node, struct peer_input *input, struct peer_message *message) {
    struct node_link *link = input->link;
    if (link->closing)
        return false;
    size_t used = 0;
    enum peer_frame_status status = decode_next(node, input, &used, message);
    if (status == PEER_FRAME_PARTIAL) {
        end(node, input);
        return false;
    }
    if (status == PEER_FRAME_CORRUPT || !take(node, link, message)) {
        peer_give_up(node, link);
        return false;
    }
    if (link->dial_back.is_waiting) {
        end(node, input);
        return false;
    }
    input->taken += used;
    return true;
}
