#include "engine/node/admin/admin.h"

#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"

bool admin_is_busy(const struct node *node) {
    const struct admin *admin = node->admin;
    for (uint32_t i = 0; i < NODE_PROBES_MAX; i++) {
        if (admin->probes.items[i].is_under_way)
            return true;
    }
    return admin->checkpoint.number != 0 || admin->backups.count > 0 ||
           admin->spreads.under_way.count > 0 || shape_has_outcome(node);
}

void admin_settle(struct node *node) {
    node_checkpoint_settle(node);
    node_backup_settle(node);
    node_map_settle(node);
    node_probe_settle(node);
    script_spread_settle(node);
}
