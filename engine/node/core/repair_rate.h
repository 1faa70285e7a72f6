/* repair_rate: the least speed of repairs, which the scheduler keeps and the oracles demand. */
#ifndef DUNLIN_NODE_REPAIR_RATE_H
#define DUNLIN_NODE_REPAIR_RATE_H

#include "engine/base/setting.h"
#include "engine/node/core/bulk_rate.h"

enum { REPAIR_SLOWDOWN_MAX = 4 };

/* The bytes a second at which a node repairs however busy it is, for this `limits.repair_rate`.
 * 0: that has no limit. */
static inline uint64_t repair_rate_least(uint64_t setting) {
    if (setting == SETTING_AUTO)
        return BULK_RATE_MIN;
    return setting == 0 ? 0 : setting / REPAIR_SLOWDOWN_MAX + 1;
}

#endif
