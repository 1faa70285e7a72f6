/* Gives each operation of a session to the module that carries it out. */
#include "engine/node/admin/admin.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/listing.h"
#include "engine/node/peers/peers.h"

void node_submit(struct node *node, const struct operation *operation) {
    if (node->phase != NODE_SERVING && (node->phase != NODE_STOPPING || node->close_began)) {
        operation_fail(node, operation, OPERATION_UNAVAILABLE, "this node is stopping");
        return;
    }
    if (operation->is_turned_away) {
        operation_fail(node, operation, OPERATION_BUSY, "this node is overloaded");
        return;
    }
    const char *refusal = settings_match_refusal(node);
    bool is_local = operation->kind != OPERATION_GET && operation->kind != OPERATION_PUT &&
                    operation->kind != OPERATION_DELETE && operation->kind != OPERATION_UPDATE &&
                    operation->kind != OPERATION_SCAN && operation->kind != OPERATION_LIST &&
                    operation->kind != OPERATION_FLUSH && operation->kind != OPERATION_COUNT;
    if (refusal != NULL && !is_local) {
        operation_fail(node, operation, OPERATION_UNAVAILABLE, refusal);
        return;
    }
    switch (operation->kind) {
    case OPERATION_GET:
        coordinator_get(node, operation);
        return;
    case OPERATION_PUT:
    case OPERATION_DELETE:
        coordinator_put(node, operation);
        return;
    case OPERATION_UPDATE:
        coordinator_update(node, operation);
        return;
    case OPERATION_LOCAL:
        coordinator_local(node, operation);
        return;
    case OPERATION_SCAN:
        scan_begin(node, operation);
        return;
    case OPERATION_FLUSH:
        key_flush_begin(node, operation);
        return;
    case OPERATION_LIST:
    case OPERATION_COUNT:
        listing_begin(node, operation);
        return;
    case OPERATION_CHECKPOINT_BEGIN:
    case OPERATION_CHECKPOINT:
    case OPERATION_CHECKPOINT_REMOVE:
        node_checkpoint_submit(node, operation);
        return;
    case OPERATION_MAP:
    case OPERATION_MAP_PROPOSE:
        node_map_submit(node, operation);
        return;
    case OPERATION_SPREAD_SCRIPT:
        script_spread_submit(node, operation);
        return;
    case OPERATION_PROBE_PEERS:
    case OPERATION_PROBE_DISK:
        node_probe_submit(node, operation);
        return;
    case OPERATION_BACKUP_BEGIN:
    case OPERATION_BACKUP_READ:
    case OPERATION_BACKUP_RENEW:
    case OPERATION_BACKUP_SCRUB:
        node_backup_submit(node, operation);
        return;
    case OPERATION_KINDS:
        break;
    }
    CHECK_UNREACHABLE("an operation has one of the kinds");
}
