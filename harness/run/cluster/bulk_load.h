/* bulk_load: writes into the store of a running node, between two of its steps and in no time.
 *
 * The store logs, flushes and compacts, so its files are as after real writes. At the end all
 * entries are in tables, and the store's counters are as before.
 *
 *     struct bulk_load load = bulk_load_begin(world, host, node);     // the disk must be idle
 *     bool fits = bulk_load_write(&load, &batch);
 *     fits &= bulk_load_end(&load);
 */
#ifndef DUNLIN_HARNESS_BULK_LOAD_H
#define DUNLIN_HARNESS_BULK_LOAD_H

#include "engine/node/node.h"
#include "engine/store/store_rooms.h"
#include "sim/world.h"

struct bulk_load {
    struct world *world;
    uint32_t host;
    struct store *store, before;
    struct effects effects;
    uint64_t sequence, unsettled_bytes, reserve_bytes;
};

struct bulk_load bulk_load_begin(struct world *world, uint32_t host, struct node *node);
/* Both functions return false when the disk is full. */
MUST_USE bool bulk_load_write(struct bulk_load *load, const struct store_batch *batch);
MUST_USE bool bulk_load_end(struct bulk_load *load);

#endif
