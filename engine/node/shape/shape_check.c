/* What must hold of the cluster map between two steps. */
#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"

/* The first map follows from the settings, so a node has it without an agreement. */
static uint64_t newest_version(const struct shape *shape) {
    const struct cluster_map *map =
        shape->agreement == NULL ? NULL : agreement_map(shape->agreement);
    return map == NULL ? 1 : cluster_map_contents(map)->version;
}

void shape_check(const struct node *node) {
    const struct shape *shape = node->shape;
    uint64_t newest = newest_version(shape);
    CHECK(node->map <= shape->taken && shape->taken <= newest);
    CHECK(node->map_durable <= newest && shape->save_version <= newest);
    CHECK(node->map > 1 || node->moving.phase == MOVING_NOT);
    /* The map in use is on its way to the log, so that nothing which follows from it gets ahead. */
    CHECK(node->map == 1 || node->map <= node->map_durable || node->map <= shape->save_version);
    /* Without its timer, a move would never enter its next phase. */
    CHECK(node->phase != NODE_SERVING || shape->agreement == NULL || shape->timer.position != 0);
}
