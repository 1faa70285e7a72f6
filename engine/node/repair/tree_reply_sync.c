/* Entries that a peer's exchange sends: merged, and answered together. */
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/tree_reply.h"
#include "engine/node/replica/replica.h"

enum {
    MERGES = 2 * EXCHANGE_WINDOW, /* the peer may have begun anew */
    RETURNED_BYTES = 1 << 20,     /* in one answer; the first object may be larger */
};

static void answer(struct node *node, struct tree_merge *merge) {
    struct buffer payload = {0};
    buffer_put_u64(&payload, difference_digest(merge->known));
    buffer_append(&payload, buffer_bytes(&merge->returned));
    struct peer_message reply = {.kind = PEER_TREE_SYNC_REPLY,
                                 .request = merge->request,
                                 .status = merge->status,
                                 .flags = merge->is_cut ? PEER_FLAG_MORE : 0,
                                 .incarnation = node->identity.incarnation,
                                 .payload = buffer_bytes(&payload)};
    merge->in_use = false;
    buffer_deinit(&merge->returned);
    scheduler_note_excess(&node->scheduler, payload.size);
    peer_reply(node, merge->link, &reply);
    buffer_deinit(&payload);
}

static void note(struct node *node, uint32_t member, struct tree_merge *merge, uint32_t index,
                 const struct replica_answer *merged) {
    if (merged->moved >= EXCHANGE_LARGE_BYTES)
        tree_reply_at(node, member)->carried_at = node->now;
    /* PEER_NO_SPACE tells the peer that nothing else has gone wrong. */
    if (merged->status != PEER_OK && (merge->status == PEER_OK || merge->status == PEER_NO_SPACE))
        merge->status = merged->status;
    merge->known ^= merged->digest_before;
    bool fits =
        merge->returned.size == 0 || merge->returned.size + merged->object.size <= RETURNED_BYTES;
    if (merged->object.size > 0 && fits) {
        buffer_put_varint(&merge->returned, index);
        buffer_put_bytes(&merge->returned, merged->object);
    }
    MARK_IF(node, !fits, SESSION_REPLY_CUT);
    merge->is_cut |= !fits;
    merge->left--;
    if (merge->left == 0)
        answer(node, merge);
}

void tree_reply_synced(struct node *node, const struct replica_answer *merged) {
    uint32_t member = number_member(merged->origin.number);
    if (!is_member(node, member) || is_self(node, member))
        return;
    struct tree_reply *reply = tree_reply_at(node, member);
    if (reply->merges == NULL)
        return;
    uint32_t place = number_place(merged->origin.number);
    struct tree_merge *merge = &reply->merges[place / EXCHANGE_BATCH_KEYS % MERGES];
    if (number_generation(merged->origin.number) == (reply->merge_generation & 0xffffff) &&
        merge->in_use)
        note(node, member, merge, place % EXCHANGE_BATCH_KEYS, merged);
}

/* How many entries there are; 0 when there are too many, or one is not this node's to keep. */
static uint32_t count_entries(const struct node *node, struct bytes payload, struct buffer *spare) {
    struct reader reader = reader_of(payload);
    uint32_t count = 0;
    while (reader.left > 0) {
        struct bytes key = full_key_take(&reader, spare);
        struct bytes object = reader_bytes(&reader);
        if (reader.failed || key.size > PEER_KEY_MAX || object.size == 0 ||
            count == EXCHANGE_BATCH_KEYS || !placement_of(node, key).self_is_owner)
            return 0;
        count++;
    }
    return count;
}

void tree_reply_sync(struct node *node, uint32_t member, struct link_id link,
                     const struct peer_message *message) {
    struct tree_reply *reply = tree_reply_at(node, member);
    struct buffer spare = {0};
    uint32_t count = count_entries(node, message->payload, &spare);
    if (reply->merges == NULL)
        reply->merges = memory_allocate_zeroed(MERGES, sizeof *reply->merges);
    uint32_t place = 0;
    while (place < MERGES && reply->merges[place].in_use)
        place++;
    if (count == 0 || place == MERGES) {
        MARK(node, SESSION_BATCH_REFUSED);
        tree_reply_refuse(node, link, PEER_TREE_SYNC_REPLY, message->request);
        buffer_deinit(&spare);
        return;
    }
    if (count == EXCHANGE_BATCH_KEYS)
        reply->moved_at = node->now;
    struct tree_merge *merge = &reply->merges[place];
    *merge = (struct tree_merge){
        .in_use = true, .link = link, .request = message->request, .left = count};
    struct reader reader = reader_of(message->payload);
    for (uint32_t i = 0; i < count; i++) {
        struct replica_write write = {
            .key = full_key_take(&reader, &spare),
            .origin = {.kind = ORIGIN_SYNC,
                       .number = number_of_member(NUMBER_TREE_REPLY, reply->merge_generation,
                                                  member, place * EXCHANGE_BATCH_KEYS + i)},
        };
        write.object = reader_bytes(&reader);
        struct replica_answer merged = replica_write(node, &write);
        if (merged.origin.kind != ORIGIN_NONE)
            note(node, member, merge, i, &merged);
    }
    buffer_deinit(&spare);
}

void tree_reply_stop(struct node *node, uint32_t member) {
    struct tree_reply *reply = tree_reply_at(node, member);
    reply->phase = TREE_REPLY_IDLE;
    reply->generation++;
    reply->merge_generation++;
    reply->trees.count = reply->leaf_count = reply->sums_sent = 0;
    difference_deinit(&reply->sums);
    leaf_walk_deinit(&reply->walk);
    for (uint32_t i = 0; reply->merges != NULL && i < MERGES; i++) {
        reply->merges[i].in_use = false;
        buffer_deinit(&reply->merges[i].returned);
    }
}

void tree_reply_deinit(struct tree_reply *reply) {
    difference_deinit(&reply->sums);
    memory_release(reply->leaves);
    leaf_walk_deinit(&reply->walk);
    LIST_DEINIT(&reply->wanted);
    buffer_deinit(&reply->page);
    for (uint32_t i = 0; reply->merges != NULL && i < MERGES; i++)
        buffer_deinit(&reply->merges[i].returned);
    memory_release(reply->merges);
    LIST_DEINIT(&reply->trees);
}
