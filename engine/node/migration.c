#include "engine/node/migration.h"

#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/node/stopping.h"

enum store_status migration_finish(struct node *node) {
    if (loss_is_unsaved(node)) {
        loss_stage(node);
        cluster_version_save(node);
    }
    enum store_status status = replica_save_records(node);
    if (status == STORE_FULL)
        node_fail(node, bytes_of_text("the disk is full: free some space for the migration"));
    if (status != STORE_OK)
        return status;
    if (!replica_record_is_durable(node, NODE_RECORD_DIRECTORIES))
        return STORE_NEED_BLOCK;
    cluster_version_mark(node);
    narrate(node, NOTE_INFO, "has migrated its directory");
    return STORE_OK;
}
