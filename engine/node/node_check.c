/* Each room verifies what it keeps; a failed check names the file and line. */
#include "engine/node/client/clients.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/lifecycle.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/node/step_order.h"

void node_check(struct node *node) {
    if (node->phase == NODE_HALTED)
        return;
    CHECK((node->phase >= NODE_SERVING) == (node->lifecycle->start.phase == START_DONE));
    store_check_rooms(node->store);
    core_check(node);
    peers_check(node);
    replica_check(node);
    shape_check(node);
    repair_check(node);
    coordinator_check(node);
    clients_check(node);
    sentinel_check(node);
    node_check_wake_ups(node);
}
