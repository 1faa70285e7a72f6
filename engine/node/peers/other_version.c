#include "engine/node/peers/other_version.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/peer_releases.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

/* Protocol 1 has no inverted size in its frames, and fewer fields. */
static bool decode_hello_of_0_1(struct bytes frame, struct peer_message *hello) {
    struct reader reader = reader_of(frame);
    uint32_t size = reader_u32(&reader);
    uint32_t check = reader_u32(&reader);
    struct bytes checked = reader_take(&reader, size);
    if (reader.failed || checksum32(checked) != check)
        return false;
    struct reader body = reader_of(checked);
    bool is_hello = reader_u8(&body) == PEER_HELLO;
    *hello = (struct peer_message){.kind = PEER_HELLO, .request = reader_u64(&body)};
    hello->clock.value = reader_u64(&body);
    hello->version = reader_u32(&body);
    hello->incarnation = reader_u64(&body);
    hello->member = reader_varint(&body);
    hello->cluster = reader_bytes(&body);
    return is_hello && !body.failed;
}

static bool decode_handshake(struct bytes frame, struct peer_message *message) {
    size_t used;
    if (peer_message_decode(frame, &used, message) != PEER_FRAME_OK)
        return decode_hello_of_0_1(frame, message);
    return message->kind == PEER_HELLO || message->kind == PEER_WELCOME;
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
    text_append(&line, peer_protocol_release(message.version));
    bool was_outrun = message.version >= PEER_PROTOCOL_OLDEST;
    text_append(&line, was_outrun ? ", and the cluster is at version " : ", and this node speaks ");
    text_append_u64(&line, was_outrun ? protocol_least(node) : protocol_newest(node));
    if (was_outrun)
        text_append(&line, ": start it with the newer program");
    buffer_put_u8(&line, 0);
    narrate(node, NOTE_WARNING, (const char *)line.data);
    buffer_deinit(&line);
}
