#include "engine/node/peers/other_version.h"

#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

static bool decode_handshake(struct bytes frame, struct peer_message *message) {
    size_t used;
    return peer_message_decode(frame, &used, message) == PEER_FRAME_OK &&
           (message->kind == PEER_HELLO || message->kind == PEER_WELCOME);
}

/* MEMBER_NONE unless it is another member of this cluster. */
static uint32_t sender_of(const struct node *node, const struct node_link *link,
                          const struct peer_message *message) {
    if (link->dialled)
        return link->member;
    uint32_t member = member_of_id(node, message->member);
    bool is_ours = bytes_equal(message->cluster, node->config.cluster) && !is_self(node, member);
    return is_ours ? member : MEMBER_NONE;
}

void other_version_log(struct node *node, const struct node_link *link, struct bytes frame) {
    struct peer_message message;
    if (!decode_handshake(frame, &message) || message.version >= protocol_least(node) ||
        !unknown_peers_may_be_told(node))
        return;
    uint32_t member = sender_of(node, link, &message);
    struct buffer line = {0};
    buffer_append(&line,
                  member == MEMBER_NONE ? bytes_of_text("a peer") : node->members[member].name);
    text_append(&line, " is refused: it speaks peer protocol ");
    text_append_u64(&line, message.version);
    text_append(&line, ", and this node needs ");
    text_append_u64(&line, protocol_least(node));
    text_append(&line, message.version >= PEER_PROTOCOL_OLDEST
                           ? ". Start it with the newer program"
                           : ". Stop it, run `dunlin serve --migrate` there, and start it with the "
                             "newer program");
    buffer_put_u8(&line, 0);
    narrate(node, NOTE_WARNING, (const char *)line.data);
    buffer_deinit(&line);
}
