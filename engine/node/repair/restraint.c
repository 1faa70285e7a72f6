#include "engine/node/repair/restraint.h"

#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"

struct instant restraint_ends(const struct node *node) {
    struct duration quiet = duration_of_milliseconds(RESTRAINT_QUIET_MILLISECONDS);
    return node->asked_at.nanoseconds == 0 ? node->asked_at : instant_after(node->asked_at, quiet);
}

static bool applies(const struct node *node) {
    return node->config.repair_rate > 0 && instant_before(node->now, restraint_ends(node));
}

static uint64_t rate_now(const struct node *node) {
    uint64_t most = node->config.repair_rate, least = most / RESTRAINT_PARTS + 1;
    uint64_t rate = node->repair->restraint.rate;
    return rate > most ? most : rate < least ? least : rate;
}

/* A timer that was set for the next piece has fired. */
static void adapt(struct node *node) {
    struct restraint *restraint = &node->repair->restraint;
    struct duration late = duration_between(restraint->next, node->now);
    uint64_t rate = rate_now(node);
    bool is_late =
        late.nanoseconds > duration_of_microseconds(RESTRAINT_LATE_MICROSECONDS).nanoseconds;
    restraint->rate = is_late ? rate / 2 : rate + rate / RESTRAINT_GROWTH;
}

bool restraint_delays(struct node *node, struct deadline *timer) {
    struct restraint *restraint = &node->repair->restraint;
    if (!applies(node))
        return false;
    if (instant_before(node->now, restraint->next)) {
        deadlines_set(&node->deadlines, timer, restraint->next);
        return true;
    }
    bool was_awaited = timer->position == 0 && timer->due.nanoseconds > 0 &&
                       timer->due.nanoseconds == restraint->next.nanoseconds;
    if (was_awaited)
        adapt(node);
    return false;
}

void restraint_moved(struct node *node, uint64_t bytes) {
    if (!applies(node))
        return;
    struct instant next = instant_after(node->now, duration_of_bytes(bytes, rate_now(node)));
    struct instant latest = instant_after(node->now, duration_of_seconds(1));
    node->repair->restraint.next = instant_earlier(next, latest);
}

uint64_t restraint_piece(const struct node *node, uint64_t welcome) {
    return applies(node) && welcome > RESTRAINT_PIECE_BYTES ? RESTRAINT_PIECE_BYTES : welcome;
}
