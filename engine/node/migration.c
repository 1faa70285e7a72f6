#include "engine/node/migration.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/node/stopping.h"

/* Flags of the record "disks". */
enum { HAS_LOST_A_DISK = 1, DOUBTS_LOG = 2 };

/* The directory has not voted in a partition that it has yet to refill. */
static void open_hole(struct holes *holes, uint16_t partition) {
    holes_open(holes, partition, HOLE_WHOLE, ~0U);
    (void)bitmap_put(&directories_own(&holes->directories)->unclaimed, partition, true);
    directories_renew(&holes->directories);
}

/* No member has recorded which directory this node has lost. A made-up one that has voted in every
 * partition takes its place, so that no empty or outdated directory can pass for it. */
static void record_lost_directory(struct directories *known) {
    struct directory_note lost = {.member = known->self, .id = hash_mix(known->own, 0) | 1};
    (void)directories_merge(known, &lost);
}

void migration_read_disks(struct node *node, struct bytes saved) {
    struct loss_state *loss = &node->replica->loss;
    if (saved.size == 0)
        return;
    struct reader reader = reader_of(saved);
    uint8_t flags = reader_u8(&reader);
    struct bytes lost_partitions = reader_bytes(&reader);
    loss->doubts_log |= (flags & DOUBTS_LOG) != 0;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (bitmap_has(lost_partitions, i))
            open_hole(&loss->holes, (uint16_t)i);
    }
    if ((flags & HAS_LOST_A_DISK) != 0 && loss->holes.open > 0)
        record_lost_directory(&loss->holes.directories);
    loss->holes.is_unsaved = loss->replaces_disks = true;
}

/* A copy that was restored below version 13 has the id of its original. With a new id, an original
 * that returns later hears that the node has had another directory. */
void migration_rename_directory(struct node *node) {
    if (node->identity.is_valid && !node->replica->loss.starts_restored)
        loss_rename_directory(node);
    node->replica->loss.holes.is_unsaved = true;
}

enum store_status migration_finish(struct node *node) {
    struct records *records = &node->replica->records;
    if (loss_is_unsaved(node)) {
        loss_stage(node);
        cluster_version_save(node);
    }
    enum store_status status = replica_save_records(node);
    if (status == STORE_FULL)
        node_fail(node, bytes_of_text("the disk is full: free some space for the migration"));
    if (status != STORE_OK)
        return status;
    if (!records_is_durable(records, NODE_RECORD_DIRECTORIES, store_durable(node->store)))
        return STORE_NEED_BLOCK;
    cluster_version_mark(node);
    narrate(node, NOTE_INFO, "has migrated its directory");
    return STORE_OK;
}
