#include "engine/node/replica/loss/first_disks.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum { IS_REPLACEMENT = 1, DOUBTS_LOG = 2, HAS_MET_ALL = 4, HAS_SWAPS = 8 };

static bool is_in_use(const struct node *node) {
    return node_cluster_version(node) == PROTOCOL_INTEGRITY;
}

static struct first_disk *find(const struct node *node, uint32_t member) {
    const struct first_disks *disks = &node->replica->loss.first_disks;
    for (uint32_t i = 0; i < disks->members.count; i++) {
        if (disks->members.items[i].member_id == node->member_ids[member])
            return &disks->members.items[i];
    }
    return NULL;
}

/* Release 0.8 has stored directories that were replaced and refilled long ago. If it is told one of
 * those, it reports a loss. */
uint64_t first_disks_of(const struct node *node, uint32_t member) {
    const struct first_disk *first = is_in_use(node) ? find(node, member) : NULL;
    bool is_safe = first != NULL &&
                   (first->is_checked || protocol_of_member(node, member) > PROTOCOL_INTEGRITY);
    return is_safe ? first->directory : 0;
}

bool first_disks_meet(struct node *node, uint32_t member, const struct peer_message *floor) {
    uint64_t directory = node->peers->members[member]->directory;
    if (cluster_allows(node, PROTOCOL_DIRECTORIES) || directory == 0)
        return false;
    struct first_disk *first = find(node, member);
    bool is_filled = floor->status == PEER_OK && floor->gaps.size == 1; /* only the count, 0 */
    if (first == NULL) {
        first = LIST_ADD(&node->replica->loss.first_disks.members);
        *first = (struct first_disk){.member_id = node->member_ids[member]};
    }
    if (first->directory == 0 || !is_in_use(node) || (is_filled && !first->is_checked)) {
        node->replica->loss.holes.is_unsaved |= first->directory != directory;
        first->directory = directory;
    }
    first->is_checked = true;
    return first->directory != directory;
}

/* The claims count once the cluster's version is raised. */
static void open_hole(struct holes *holes, uint32_t partition) {
    holes_open(holes, (uint16_t)partition, HOLE_WHOLE, ~0U);
    (void)bitmap_put(&directories_own(&holes->directories)->unclaimed, partition, true);
    directories_renew(&holes->directories);
}

bool first_disks_hear(struct node *node, uint64_t own_first) {
    struct loss_state *loss = &node->replica->loss;
    if (own_first == 0 || own_first == node->seals.own.words[0] || loss->first_disks.is_replacement)
        return false;
    loss->first_disks.is_replacement = loss->holes.is_unsaved = true;
    if (loss->first_disks.is_filled || loss->holes.is_restored)
        return false;
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        open_hole(&loss->holes, i);
    return true;
}

bool first_disks_is_unsure(struct node *node) {
    struct first_disks *disks = &node->replica->loss.first_disks;
    if (!is_in_use(node) || disks->is_replacement || disks->is_filled || disks->is_sure)
        return false;
    disks->is_sure = write_floor_has_heard_all(node) &&
                     (node->replica->trust.out_of_sync == 0 || node->replica->trust.has_restarted);
    return !disks->is_sure;
}

/* --- the record ------------------------------------------------------------------------------- */

void first_disks_load(struct node *node, struct bytes saved) {
    struct loss_state *loss = &node->replica->loss;
    struct first_disks *disks = &loss->first_disks;
    struct reader reader = reader_of(saved);
    uint8_t flags = reader_u8(&reader);
    struct bytes whole = reader_bytes(&reader);
    disks->is_stored = saved.size > 0;
    disks->is_replacement = (flags & IS_REPLACEMENT) != 0;
    disks->is_filled = node->identity.is_valid && node->replica->trust.out_of_sync == 0;
    loss->doubts_log |= (flags & DOUBTS_LOG) != 0;
    if ((flags & HAS_SWAPS) != 0)
        buffer_append(&disks->swaps, reader_bytes(&reader));
    while (reader.left >= 2 * sizeof(uint64_t) && !reader.failed) {
        uint64_t id = reader_u64(&reader);
        *LIST_ADD(&disks->members) = (struct first_disk){id, reader_u64(&reader), false};
    }
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (bitmap_has(whole, i))
            open_hole(&loss->holes, i);
    }
}

void first_disks_encode(const struct node *node, struct buffer *to) {
    const struct loss_state *loss = &node->replica->loss;
    const struct first_disks *disks = &loss->first_disks;
    struct buffer whole = {0};
    buffer_put_u8(to, (uint8_t)((disks->is_replacement ? IS_REPLACEMENT : 0) |
                                (loss->doubts_log ? DOUBTS_LOG : 0) |
                                (disks->is_filled || loss->has_heard_all ? HAS_MET_ALL : 0) |
                                (disks->swaps.size > 0 ? HAS_SWAPS : 0)));
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        (void)bitmap_put(&whole, i, loss->holes.of[i].open[HOLE_WHOLE] != 0);
    while (whole.size > 0 && whole.size < (node->config.partition_count + 7) / 8)
        buffer_put_u8(&whole, 0);
    buffer_put_bytes(to, buffer_bytes(&whole));
    if (disks->swaps.size > 0)
        buffer_put_bytes(to, buffer_bytes(&disks->swaps));
    for (uint32_t i = 0; i < disks->members.count; i++) {
        if (member_of_id(node, disks->members.items[i].member_id) == MEMBER_NONE)
            continue;
        buffer_put_u64(to, disks->members.items[i].member_id);
        buffer_put_u64(to, disks->members.items[i].directory);
    }
    buffer_deinit(&whole);
}
