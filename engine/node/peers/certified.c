#include "engine/node/peers/certified.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

static bool may_be(const struct node_link *link, uint64_t member_id) {
    struct reader names = reader_of(buffer_bytes(&link->certified));
    while (names.left > 0 && !names.failed) {
        if (hash64(reader_bytes(&names)) == member_id)
            return true;
    }
    return link->certified.size == 0;
}

static void log_refusal(struct node *node, const struct node_link *link, uint32_t member) {
    struct reader names = reader_of(buffer_bytes(&link->certified));
    struct buffer line = {0};
    text_append(&line, link->dialled ? "the peer at " : "a peer from ");
    text_append_quoted(&line,
                       link->dialled ? node->members[member].address : buffer_bytes(&link->remote),
                       MAP_TEXT_MAX);
    text_append(&line, link->dialled ? " should be " : " claims to be ");
    text_append_quoted(
        &line, member == MEMBER_NONE ? bytes_of_text("a new member") : node->members[member].name,
        NODE_NAME_MAX);
    text_append(&line, ", but its certificate is for ");
    text_append_quoted(&line, reader_bytes(&names), NODE_NAME_MAX);
    narrate_bytes(node, NOTE_WARNING, "refuses a certificate with the wrong name",
                  buffer_bytes(&line));
    buffer_deinit(&line);
}

bool certified_is_dialled_member(struct node *node, const struct node_link *link) {
    if (may_be(link, node->member_ids[link->member]))
        return true;
    if (peer_may_warn(node, link->member, WARNING_OTHER_MEMBER))
        log_refusal(node, link, link->member);
    return false;
}

bool certified_allows(struct node *node, const struct node_link *link,
                      const struct peer_message *message) {
    if (message->kind != PEER_HELLO || may_be(link, message->member))
        return true;
    if (unknown_peers_may_be_told(node))
        log_refusal(node, link, member_of_id(node, message->member));
    return false;
}
