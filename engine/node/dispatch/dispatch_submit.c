/* Gives each operation of a session to the module that carries it out. */
#include "engine/base/mark.h"
#include "engine/node/admin/admin.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/listing.h"
#include "engine/node/peers/peers.h"

static bool is_about_keys(enum operation_kind kind) {
    return kind == OPERATION_GET || kind == OPERATION_PUT || kind == OPERATION_DELETE ||
           kind == OPERATION_UPDATE || kind == OPERATION_SCAN || kind == OPERATION_LIST ||
           kind == OPERATION_FLUSH || kind == OPERATION_COUNT;
}

/* A scan of what this node holds is for operators, and judges no deadline. */
static const char *why_no_keys(struct node *node, enum operation_kind kind) {
    const char *refusal = kind == OPERATION_SCAN ? NULL : lone_clock_refusal(node);
    if (refusal == NULL)
        return settings_match_refusal(node);
    MARK(node, CLIENT_REFUSED_FOR_CLOCK);
    node->figures.clock_refusals++;
    return refusal;
}

void node_submit(struct node *node, const struct operation *operation) {
    if (node->phase != NODE_SERVING && (node->phase != NODE_STOPPING || node->close_began)) {
        operation_fail(node, operation, OPERATION_UNAVAILABLE, "this node is stopping");
        return;
    }
    if (operation->turned_away.kind != BUSY_NOT) {
        operation_turn_away(node, operation);
        return;
    }
    const char *refusal =
        is_about_keys(operation->kind) ? why_no_keys(node, operation->kind) : NULL;
    if (refusal != NULL) {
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
