#include "engine/node/coordinator/admission/standstill.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/narration.h"

/* The least that it takes a busy host to read what lies in its sockets. */
static const struct duration READING_TIME = {100 * 1000 * 1000};

/* A client waits for request_timeout before it goes elsewhere, so a pause of that length must be
 * noticed. An idle node rests for a quarter of it, and is late when half of it has passed since:
 * three quarters are enough to be noticed. */
static struct duration least(const struct node *node) {
    return (struct duration){node->config.request_timeout.nanoseconds / 2};
}

static struct duration rest(const struct node *node) {
    return (struct duration){node->config.request_timeout.nanoseconds / 4};
}

/* Clients can connect and send while the store is still recovered. */
static bool gets_commands(const struct node *node) {
    return node->phase == NODE_RECOVERING || node->phase == NODE_SERVING;
}

static bool is_waking(const struct standstill *standstill) {
    return standstill->awake_since.nanoseconds == UINT64_MAX;
}

/* On some machines the monotonic clock stands still with them, and only the time of day goes on. */
static bool wall_has_leapt(const struct node *node) {
    const struct standstill *standstill = &node->coordinator->standstill;
    if (node->wall.milliseconds <= standstill->stepped_at_wall.milliseconds)
        return false;
    struct duration passed = duration_between(standstill->stepped_at, node->now);
    uint64_t shown = node->wall.milliseconds - standstill->stepped_at_wall.milliseconds;
    /* One more millisecond for the rounding of the wall clock. */
    return shown > (passed.nanoseconds + least(node).nanoseconds) / 1000000 + 1;
}

void standstill_look(struct node *node, enum event_kind kind, struct instant due) {
    struct standstill *standstill = &node->coordinator->standstill;
    /* The host may call a little before the deadline. */
    if (instant_before(due, standstill->stepped_at))
        due = standstill->stepped_at;
    bool is_late =
        instant_reached(node->now, instant_after(due, least(node))) || wall_has_leapt(node);
    standstill->stepped_at = node->now;
    standstill->stepped_at_wall = node->wall;
    if (is_late && gets_commands(node)) {
        MARK(node, PAUSE_NOTICED);
        narrate(node, NOTE_WARNING, "stood still: refuses writes that may have waited for long");
        standstill->awake_since = INSTANT_NEVER;
        standstill->until = instant_after(node->now, READING_TIME);
        standstill->is_ending = false;
    } else if (is_waking(standstill) && kind == EVENT_TIMEOUT &&
               instant_reached(node->now, standstill->until)) {
        standstill->awake_since = standstill->is_ending ? node->now : INSTANT_NEVER;
        standstill->is_ending = true;
    }
}

void standstill_end_recovery(struct node *node) {
    struct standstill *standstill = &node->coordinator->standstill;
    struct duration timeout = node->config.request_timeout;
    if (!instant_reached(node->now, instant_after(node->started_at, timeout)))
        return;
    /* After a pause, even what was read a moment ago may be old. */
    struct instant oldest = {node->now.nanoseconds - timeout.nanoseconds};
    if (instant_before(standstill->awake_since, oldest))
        standstill->awake_since = oldest;
}

bool standstill_concerns(const struct node *node, struct instant heard) {
    return instant_before(heard, node->coordinator->standstill.awake_since);
}

struct instant standstill_deadline(const struct node *node) {
    const struct standstill *standstill = &node->coordinator->standstill;
    if (is_waking(standstill))
        return standstill->until;
    return gets_commands(node) ? instant_after(standstill->stepped_at, rest(node)) : INSTANT_NEVER;
}
