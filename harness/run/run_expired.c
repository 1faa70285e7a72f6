/* When the faults are over, expired values must leave the stores without any read. */
#include "harness/judge/oracle_updates.h"
#include "harness/run/run_claims.h"
#include "harness/run/run_internal.h"

#include <stdio.h>

enum {
    SOON_SECONDS = 3, /* the run waits for deadlines that are no further ahead */
    ROUNDS = 20,      /* of anti-entropy, beside four for each node */
    ROUNDS_PER_NODE = 4,
    /* A logical clock that is a day ahead is not followed, and the watermark does not pass it. */
    SKEW_SECONDS_MAX = 12 * 3600,
};

/* Removal needs the GC watermark, and that needs both repairs, and time for them. */
static bool must_remove(const struct run *run) {
    const struct node_config *node = &run->cluster->node;
    uint64_t rounds = ROUNDS + ROUNDS_PER_NODE * (uint64_t)run->scenario->cluster.node_count;
    uint64_t needed = rounds * node->anti_entropy_interval.nanoseconds +
                      ROUNDS * node->gossip_interval.nanoseconds +
                      4 * node->request_timeout.nanoseconds +
                      duration_of_seconds(SOON_SECONDS).nanoseconds;
    return run->scenario->expect.modes[ORACLE_EXPIRY] == ORACLE_CHECKED &&
           node->anti_entropy_interval.nanoseconds > 0 && node->handoff_interval.nanoseconds > 0 &&
           run->scenario->converge_within.nanoseconds >= needed &&
           run->history->clock_error < duration_of_seconds(SKEW_SECONDS_MAX).nanoseconds;
}

static uint64_t slowest_clock(const struct run *run) {
    uint64_t slowest = UINT64_MAX;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        uint64_t shown = wall_clocks_last(&run->history->updates->clocks, i);
        slowest = run->nodes[i].node != NULL && shown < slowest ? shown : slowest;
    }
    return slowest;
}

bool run_keeps_nothing_expired(struct run *run) {
    const struct updates *updates = run->history->updates;
    if (updates == NULL || updates->is_blind || !must_remove(run))
        return true;
    if (run->expired_by == 0)
        run->expired_by = slowest_clock(run) + SOON_SECONDS * (uint64_t)1000;
    struct buffer text = {0};
    bool keeps = claims_tell_expired(run_claims(run), run->expired_by, &text);
    if (keeps)
        (void)snprintf(run->why_not, sizeof run->why_not, "%.*s", (int)text.size,
                       (const char *)text.data);
    buffer_deinit(&text);
    return !keeps;
}
