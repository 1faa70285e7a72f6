/* What a node tells an updater (generation.h), so that bodies do not grow with restarts.
 * docs/internals/expiry.md has the argument. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* Any length is safe. With one that grows with the uptime, a long life begins few shares, and those
 * of a short life end soon after it. */
enum { WINDOW_IN_UPTIMES = 3 };
/* A node that has not heard all members may have an old disk and a late clock. Its shares must end
 * after any base that the others have. */
enum { CLOCK_LATE_MILLISECONDS_MAX = 7 * 24 * 3600 * 1000 };

uint64_t folding_window_milliseconds(const struct node *node) {
    struct duration uptime = duration_between(node->started_at, node->now);
    return WINDOW_IN_UPTIMES * (uptime.nanoseconds / 1000000 + 1) +
           (write_floor_has_heard_all(node) ? 0 : CLOCK_LATE_MILLISECONDS_MAX);
}

/* The only member has all updates there are, and stamps each later than the last. So it need not
 * live long enough to move the watermark. */
struct timestamp folding_known(const struct node *node, const struct placement *place) {
    if (members_count(node) == 1 && node->replica->hints.count == 0)
        return (struct timestamp){UINT64_MAX};
    return horizon_known(node, place);
}
