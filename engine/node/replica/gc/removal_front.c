#include "engine/node/replica/gc/removal_front.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

enum { GOSSIP_ROUNDS = 8 };

void removal_front_put(const struct node *node, struct buffer *to) {
    struct expiry_cutoff cutoff = node->replica->expiry.passed;
    if (!expiry_knows(node, &cutoff))
        cutoff = (struct expiry_cutoff){0};
    if (cutoff.wall.milliseconds == 0 && !trees_are_large(node))
        return;
    buffer_put_u64(to, horizon_removal_limit(&node->replica->horizon).value);
    buffer_put_u64(to, cutoff.wall.milliseconds);
    buffer_put_u64(to, cutoff.noted_at.value);
}

/* Gossip and the next timer bring what a peer has seen, unless a member has lost data since. */
static bool awaits_watermark(struct node *node, struct timestamp at) {
    struct removal_front *front = &node->replica->removal_front;
    const struct horizon *horizon = &node->replica->horizon;
    if (!timestamp_is_later(at, horizon->reached) || timestamp_is_later(at, horizon->known_least))
        return false;
    if (timestamp_is_later(at, front->awaited)) {
        uint64_t wait = horizon_period(node).nanoseconds +
                        GOSSIP_ROUNDS * node->config.gossip_interval.nanoseconds;
        front->awaited = at;
        front->awaited_until = instant_after(node->now, (struct duration){wait});
    }
    return instant_before(node->now, front->awaited_until);
}

/* A full node may need the session before it can remove anything. Nor does a walk count that has
 * stalled, as it does at an unreadable block. */
static bool is_removing(struct node *node) {
    struct removal_front *front = &node->replica->removal_front;
    const struct reaper *reaper = &node->replica->reaper;
    bool reaps = reaper->walk.is_running && reaper->graves > 0 && trees_are_large(node);
    uint64_t removed = reaper->removed + expiry_removed(node);
    if (replica_lacks_space(node) || (!reaps && !expiry_is_removing(&node->replica->expiry)))
        front->stalls_at = (struct instant){0};
    else if (front->stalls_at.nanoseconds == 0 || removed != front->removed)
        front->stalls_at = instant_after(node->now, horizon_period(node));
    front->removed = removed;
    return instant_before(node->now, front->stalls_at);
}

bool removal_front_follow(struct node *node, struct bytes told) {
    struct reader reader = reader_of(told);
    struct timestamp watermark = {reader_u64(&reader)};
    struct expiry_cutoff cutoff = {.wall = {reader_u64(&reader)}};
    cutoff.noted_at.value = reader_u64(&reader);
    if (!reader_finished(&reader) || node->phase != NODE_SERVING)
        return is_removing(node);
    if (expiry_adopt(node, &cutoff))
        expiry_on_watermark(node);
    bool has_tombstones = node->replica->reaper.graves > 0;
    return awaits_watermark(node, has_tombstones ? watermark : cutoff.noted_at) ||
           is_removing(node);
}
