#include "engine/node/replica/loss/loss_causes.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

enum { VOTES = 1, PROMISES = 2, WATERMARK = 4 };
/* The records about a directory say which keyspaces it concerns, so their reader opens the
 * incomplete ranges. */
enum { COMPLETE = INCOMPLETE_KINDS, INCOMPLETE_BY_RECORDS = INCOMPLETE_KINDS };

static const struct consequences {
    enum trust_reason reason;
    uint8_t range, voids;
} CONSEQUENCES[] = {
#define AS_ROW(name, reason, range, voids) {TRUST_##reason, range, voids},
    LOSS_CAUSES(AS_ROW)
#undef AS_ROW
};

/* A partition that is out of sync keeps its reason and its watermark, but no session so far counts:
 * the peer may have been as empty, and as unaware of it. */
static void lose_each_partition(struct node *node, enum trust_reason reason) {
    struct trust *trust = &node->replica->trust;
    for (uint32_t i = 0; i < trust->own.count; i++) {
        uint16_t partition = trust->own.items[i];
        bool is_in_sync = trust_is_in_sync(trust, partition);
        if (is_in_sync)
            gc_on_loss(node, partition);
        trust_data_lost(trust, partition, is_in_sync ? reason : trust->partitions[partition].gap);
    }
}

void replica_note_loss(struct node *node, enum replica_loss cause, int32_t partition) {
    const struct consequences *row = &CONSEQUENCES[cause];
    bool is_of_all = partition == TRUST_ALL_PARTITIONS, loses_known = (row->voids & WATERMARK) != 0;
    if ((row->voids & VOTES) != 0) {
        hint_doubts_note_loss(node);
        voting_data_lost(node, (row->voids & PROMISES) != 0);
    }
    if (node->phase == NODE_RECOVERING && (row->voids & PROMISES) != 0) {
        /* The start has yet to read these records. */
        records_stage_removal(&node->replica->records, NODE_RECORD_HELD);
        if (loses_known)
            records_stage_removal(&node->replica->records, NODE_RECORD_HORIZON);
        return;
    }
    if (loses_known && !is_of_all)
        gc_on_loss(node, (uint16_t)partition);
    if (loses_known && is_of_all)
        lose_each_partition(node, row->reason);
    else
        trust_data_lost(&node->replica->trust, partition, row->reason);
    if (row->range != COMPLETE) {
        node->replica->loss.is_forced = false; /* The operator has not seen this damage. */
        incomplete_open(&node->replica->loss.incomplete, (uint16_t)partition, row->range, ~0U);
        loss_note_news(node);
    }
    if (row->voids != 0)
        intact_renew(node);
}
