#include "engine/node/replica/gc/horizon_progress.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/readiness.h"
#include "engine/node/replica/replica_state.h"

/* --- telling ---------------------------------------------------------------------------------- */

void horizon_tell(struct node *node, uint64_t map) {
    struct horizon *horizon = &node->replica->horizon;
    struct member_horizon told = {.clock = node->clock.last,
                                  .promised = horizon->promised,
                                  .known = horizon->known_least,
                                  .wanted = horizon->wanted,
                                  .map = map,
                                  .missing = readiness_count_left(node)};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct timestamp oldest = node->replica->hints.members[member].oldest;
        MARK_IF(node, hints_are_kept(node, member) && oldest.value <= told.promised.value,
                GC_HELD_BY_HINT);
        if (hints_are_kept(node, member) && oldest.value <= told.promised.value)
            told.promised.value = oldest.value == 0 ? 0 : oldest.value - 1;
    }
    if (leftovers_may_be_last_copies(node))
        told.promised = (struct timestamp){0};
    MARK(node, PROGRESS_GOSSIPED, .number = told.promised.value, .other = told.map,
         .value = bytes_of(&told, sizeof told));
    membership_tell_horizon(membership_to_change(node), &told);
}

/* Every clock that counts was there already. */
static struct timestamp least_clock(const struct node *node) {
    struct timestamp least = node->clock.last;
    bool leaves_out_dead = horizon_leaves_out_dead(node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!leaves_out_dead || !node->replica->trust.peers[member].is_dead)
            least = timestamp_earlier(least, membership_horizon(node->membership, member)->clock);
    }
    return least;
}

/* --- promising -------------------------------------------------------------------------------- */

/* A promise is about what all clocks had left behind when the timer fired before: whatever was
 * written until then has reached its replicas since, or a hint, or has failed. */
struct duration horizon_period(const struct node *node) {
    return (struct duration){2 * node->config.request_timeout.nanoseconds};
}

static void promise(struct node *node, struct timestamp promised) {
    struct horizon *horizon = &node->replica->horizon;
    CHECK(timestamp_is_later(promised, horizon->promised));
    CHECK(!timestamp_is_later(promised, node->clock.last));
    horizon->promising = promised;
    module_wake(node, MODULE_HORIZON);
    MARK(node, GC_PROMISE_MADE, .number = promised.value);
    MARK_IF(node, horizon_leaves_out_dead(node), GC_PROMISE_WITHOUT_DEAD);
    logical_clock_raise_floor(&node->clock, promised);
    horizon->unsaved = true;
    if (replica_save_records(node) != STORE_OK) {
        horizon->promising = horizon->promised;
        return;
    }
    horizon->promising_sequence = node->replica->last_sequence;
    store_want_durable(node->store, horizon->promising_sequence);
}

bool horizon_recall(struct node *node, struct timestamp promised) {
    struct horizon *horizon = &node->replica->horizon;
    logical_clock_raise_floor(&node->clock, promised);
    if (!timestamp_is_later(promised, horizon->promising) ||
        timestamp_is_later(promised, node->clock.last))
        return false;
    MARK(node, GC_PROMISE_RECALLED);
    horizon->promised = horizon->promising = promised;
    horizon->unsaved = true;
    return true;
}

void horizon_start(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    expiry_start(node);
    gc_on_map(node, GC_MEMBER_REMOVED);
    if (node->config.anti_entropy_interval.nanoseconds == 0)
        return;
    /* Tombstones of an earlier life. */
    if (!store_was_born(node->store))
        horizon->wanted = logical_clock_tick(&node->clock, node->wall);
    deadlines_set(&node->deadlines, &horizon->timer,
                  instant_after(node->now, horizon_period(node)));
    horizon->known_least = horizon_least_known(node, horizon->promised);
    horizon->saved = horizon->known_least;
    reaper_kick(node);
}

/* --- knowing ---------------------------------------------------------------------------------- */

/* What all partners have given is here; it must be durable before others rely on it. */
void horizon_learn(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    uint32_t last;
    struct timestamp learned = trust_synced_promise(&node->replica->trust, &last);
    if (last == MEMBER_NONE)
        learned = horizon_least_promise(node);
    if (horizon->learned.value != 0 || !timestamp_is_later(learned, horizon->known_least))
        return;
    for (uint32_t member = 0; member < node->replica->trust.peer_count; member++) {
        const struct trust_peer *peer = &node->replica->trust.peers[member];
        CHECK(!peer->shares || !timestamp_is_later(learned, peer->synced_promise));
    }
    MARK(node, GC_KNOWLEDGE_UNSYNCED);
    horizon->learned = learned;
    module_wake(node, MODULE_HORIZON);
    horizon->learned_sequence = node->replica->last_sequence;
    store_want_durable(node->store, horizon->learned_sequence);
}

static void know(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    struct timestamp learned = horizon->learned;
    CHECK(store_durable(node->store) >= horizon->learned_sequence);
    horizon->learned = (struct timestamp){0};
    for (uint16_t partition = 0; partition < node->config.partition_count; partition++) {
        if (replica_may(node, DUTY_WATERMARK, partition, NULL))
            horizon_know_partition(node, partition, learned);
    }
    horizon->known_least = horizon_least_known(node, learned);
    MARK(node, GC_KNOWLEDGE_RAISED, .number = learned.value);
    /* The horizon may have passed graves while this node knew less. It need not move again. */
    reaper_kick(node);
}

void horizon_on_timer(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    if (node->phase != NODE_SERVING)
        return;
    struct timestamp next = horizon->noted;
    (void)logical_clock_tick(&node->clock, node->wall);
    hint_doubts_on_timer(node);
    horizon->noted = least_clock(node);
    if (horizon->promising.value == horizon->promised.value &&
        timestamp_is_later(next, horizon->promised) &&
        timestamp_is_later(horizon_most_wanted(node), horizon->promised))
        promise(node, next);
    horizon_learn(node);
    horizon->unsaved |=
        horizon->wants_to_fold && timestamp_is_later(horizon->known_least, horizon->saved);
    struct timestamp reached = horizon_of(node);
    if (timestamp_is_later(reached, horizon->reached)) {
        MARK(node, WATERMARK_ADVANCED, .number = reached.value);
        horizon->reached = reached;
        reaper_kick(node);
    }
    clearance_on_timer(node);
    partition_horizon_on_timer(node);
    expiry_on_watermark(node);
    hint_shedding_on_timer(node);
    deadlines_set(&node->deadlines, &horizon->timer,
                  instant_after(node->now, horizon_period(node)));
}

bool horizon_awaits_disk(const struct node *node) {
    const struct horizon *horizon = &node->replica->horizon;
    return horizon->promising.value != horizon->promised.value || horizon->learned.value != 0 ||
           node->replica->partition_horizon.awaits_disk;
}

void horizon_settle(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    uint64_t durable = store_durable(node->store);
    if (horizon->promising.value != horizon->promised.value &&
        durable >= horizon->promising_sequence) {
        MARK(node, GC_PROMISE_SYNCED);
        horizon->promised = horizon->promising;
    }
    if (horizon->learned.value != 0 && durable >= horizon->learned_sequence)
        know(node);
    partition_horizon_settle(node);
}
