/* The node's statement (incomplete.h) travels with each write floor, and with the tree sums of a
 * session whose asker is incomplete. */
#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_unreadable.h"

/* The result borrows from `room`. */
static struct own_damage find_damage(const struct node *node, struct buffer room[2]) {
    loss_list_quarantine(node, &room[0]);
    for (uint32_t i = 0; i < store_unreadable_count(node->store); i++) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (block.has_keys)
            leaf_ranges_add(&room[1], leaf_range_of_entries(block.range.from, block.range.to));
    }
    return (struct own_damage){buffer_bytes(&room[0]), buffer_bytes(&room[1])};
}

void loss_list_leaves(const struct node *node, struct buffer *leaves) {
    struct buffer room[2] = {{0}};
    incomplete_list(&node->replica->loss.incomplete, ~0U, find_damage(node, room), leaves);
    buffer_deinit(&room[0]);
    buffer_deinit(&room[1]);
}

static void put_statement(const struct node *node, uint64_t member_id, bool is_durable,
                          struct buffer *to) {
    struct buffer room[2] = {{0}};
    statement_encode(&node->replica->loss.incomplete, find_damage(node, room), member_id,
                     is_durable, to);
    buffer_deinit(&room[0]);
    buffer_deinit(&room[1]);
}

void loss_tell_session(const struct node *node, struct buffer *to) {
    put_statement(node, 0, false, to);
}

/* Only an incomplete member can wait for its directory record to be stored. */
static bool is_incomplete(const struct loss_peer *peer) {
    return peer->latest.told.keyspaces.size > 0;
}

static uint64_t digest_for(const struct node *node, uint32_t member, bool is_durable) {
    struct buffer said = {0};
    loss_list_leaves(node, &said);
    put_statement(node, node->member_ids[member], is_durable, &said);
    uint64_t digest = hash64(buffer_bytes(&said));
    buffer_deinit(&said);
    return digest;
}

void loss_tell(struct node *node, uint32_t member, bool is_new_link, struct buffer *to) {
    struct loss_peer *peer = loss_peer_of(&node->replica->loss, member);
    bool is_durable = is_incomplete(peer) && loss_is_durable(node);
    put_statement(node, is_new_link ? 0 : node->member_ids[member], is_durable, to);
    peer->told_digest = digest_for(node, member, is_durable);
    peer->is_due = is_incomplete(peer) && !is_durable;
    node->replica->loss.awaits_disk |= peer->is_due;
}

bool loss_has_news_for(struct node *node, uint32_t member) {
    struct loss_peer *peer = loss_peer_of(&node->replica->loss, member);
    if (!peer->is_due || is_self(node, member) || node->peers->members[member]->phase != PEER_READY)
        return false;
    bool is_durable = is_incomplete(peer) && loss_is_durable(node);
    peer->is_due = is_incomplete(peer) && !is_durable;
    node->replica->loss.awaits_disk |= peer->is_due;
    return peer->told_digest != digest_for(node, member, is_durable);
}

void loss_note_own_change(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        loss_peer_of(&node->replica->loss, member)->is_due = true;
}
