/* The record "disks", in which a directory of cluster version 12 has its incomplete ranges. It is
 * read once, and the next save replaces it. */
#include "engine/base/hash.h"
#include "engine/node/replica/replica_state.h"

enum { HAS_LOST_A_DISK = 1, DOUBTS_LOG = 2 };

/* The directory has not voted in a partition that it has yet to refill. */
static void open_range(struct incomplete_ranges *incomplete, uint16_t partition) {
    incomplete_open(incomplete, partition, INCOMPLETE_ANY_KEY, ~0U);
    (void)bitmap_put(&directories_own(&incomplete->directories)->unlisted, partition, true);
    directories_renew(&incomplete->directories);
}

/* No member has recorded which directory this node has lost. A made-up one that has voted in every
 * partition takes its place, so that no empty or outdated directory can pass for it. */
static void record_lost_directory(struct directories *known) {
    struct directory_record lost = {.member = known->self, .id = hash_mix(known->own, 0) | 1};
    (void)directories_merge(known, &lost);
}

void loss_read_disks(struct node *node, struct bytes saved) {
    struct loss_state *loss = &node->replica->loss;
    if (saved.size == 0)
        return;
    struct reader reader = reader_of(saved);
    uint8_t flags = reader_u8(&reader);
    struct bytes lost_partitions = reader_bytes(&reader);
    loss->doubts_log |= (flags & DOUBTS_LOG) != 0;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (bitmap_has(lost_partitions, i))
            open_range(&loss->incomplete, (uint16_t)i);
    }
    if ((flags & HAS_LOST_A_DISK) != 0 && loss->incomplete.open > 0)
        record_lost_directory(&loss->incomplete.directories);
    loss->incomplete.is_unsaved = loss->replaces_disks = true;
}
