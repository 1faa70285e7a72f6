#include "engine/node/coordinator/admission/credit.h"

#include "engine/base/check.h"

enum { PARTS = 1024, RIVALS_MAX = 8, FEW_AHEAD = 7 * LANE_UNIT, MANY_AHEAD = 9 * LANE_UNIT };

/* A write may wait for one sync and then for its own, so the base counts twice. All lanes with a
 * small base have the same threshold, because the greatest one in a queue would take all of it. A
 * long way must not pass for a queue, so the threshold may rise halfway from base to timeout. */
static void set_base(struct lane *lane, uint64_t base) {
    uint64_t eighth = lane->timeout / 8, target = lane->kind >= LANE_FORWARD ? 2 * eighth : eighth;
    target = lane->kind == LANE_WALK ? eighth / 2 : target;
    target -= lane->is_hurried ? target / 3 : 0;
    uint64_t halfway = (min_u64(base, 7 * eighth) + lane->timeout) / 2;
    uint64_t most = max_u64(4 * eighth, min_u64(2 * base + eighth / 2, halfway));
    most = lane->is_hurried && !lane->syncs_slowly ? max_u64(target, base + target / 4) : most;
    lane->base = base;
    lane->threshold = min_u64(max_u64(target, 2 * base + target / 2), most);
}

static void lane_cut(struct lane *lane, uint64_t bytes) {
    lane->limit = max_u64(lane->limit, LANE_FLOOR + bytes) - bytes;
}

static bool awaits_slow_syncs(const struct lane *lane) {
    return lane->syncs_slowly && lane->base > lane->timeout / 32;
}

/* Until it meets a queue, such a lane cannot wait for many doublings. */
static bool is_starting(const struct lane *lane) {
    return awaits_slow_syncs(lane) && lane->busy_until.nanoseconds == 0;
}

/* Beside a queue the limit grows slowly, or quick answers, as from a cache, would outvote the
 * others. A slow sync leaves little margin, so it also counts that no queue shows. */
static void grow(struct lane *lane, uint64_t cost, uint64_t took, struct instant now) {
    bool is_busy = lane_is_busy(lane, now);
    uint64_t parts = min_u64(is_busy ? PARTS / 4 : PARTS, (lane->threshold - took) * PARTS / took);
    if (!is_busy && awaits_slow_syncs(lane) && took <= 2 * lane->base + lane->timeout / 256)
        parts = is_starting(lane) ? 3 * (uint64_t)PARTS : max_u64(parts, PARTS / 2);
    if (parts >= PARTS)
        lane->doubles_until = instant_after(now, (struct duration){lane->threshold});
    lane->limit += cost * parts / PARTS;
}

/* Slow with next to no load: the way has become longer, or the sync slower. It may also be the
 * queue of other lanes, so the base rises only so far, and falls back when answers are late behind
 * many requests. Those beyond the limit do not count: they pass while the replica is silent, so a
 * lane that others crowd out would never look light. A walk is slow by its own work. */
static void adapt_base(struct lane *lane, uint64_t ahead, uint64_t took) {
    uint64_t most = min_u64(took, lane->timeout / (lane->limit <= LANE_FLOOR + LANE_UNIT ? 4 : 8));
    bool is_light = ahead < FEW_AHEAD && lane->limit < LANE_FIRST / 2 && lane->kind != LANE_WALK;
    if (ahead >= MANY_AHEAD && took > lane->threshold)
        set_base(lane, lane->base - (lane->base - lane->least) / 16);
    else if (is_light && took < lane->timeout && lane->base < most && !lane->is_hurried)
        set_base(lane, lane->base + (most - lane->base) / 8);
}

/* A write meets a queue more often than a read does, so reads would get all of a processor, and
 * large ones all of a disk, which other keyspaces need too. */
static bool crowds_out(const struct ticket *ticket, const struct lane *writes, struct instant now) {
    const struct lane *lane = ticket->lane;
    return lane->kind == LANE_READ && lane->least <= lane->timeout / 32 && writes != NULL &&
           (writes->keyspace == lane->keyspace || ticket->cost > LANE_UNIT) &&
           lane_is_busy(writes, now) && lane->held > max_u64(writes->held, LANE_FIRST);
}

/* A deep cut leaves the replica idle, so a late answer far from the timeout counts half. */
__attribute__((noinline)) static void adapt_limit(const struct ticket *ticket, uint64_t took,
                                                  struct instant now) {
    struct lane *lane = ticket->lane;
    set_base(lane, lane->is_hurried ? lane->least : lane->base);
    uint64_t cost = ticket->cost / (took > lane->threshold && took < lane->timeout / 3 ? 2 : 1);
    lane->limit += min_u64(cost, lane->limit) * LANE_UNIT / lane->limit / lane->rivals;
    uint64_t needed = took >= lane->timeout ? 2 * took : took; /* it might have taken far longer */
    if (took > lane->threshold)
        lane_cut(lane, cost * (PARTS - lane->threshold * PARTS / needed) / PARTS);
    else
        grow(lane, cost, took, now);
    adapt_base(lane, lane->rivals * min_u64(ticket->load - ticket->cost, lane->limit), took);
}

/* A queue grows with the load. If the first late answer had little before it, and all take just as
 * long for two more round trips, even behind many, the way has become longer. Questions that time
 * out are equal too, and slow syncs may be. */
__attribute__((cold)) static void find_longer_way(struct lane *lane, const struct ticket *ticket,
                                                  uint64_t took) {
    bool is_first = instant_before(ticket->asked_at, lane->busy_since);
    if (max_u64(took, lane->leap) - min_u64(took, lane->leap) > took / 16)
        lane->leap = is_first && ticket->load < lane->limit / 2 ? took : 0;
    else if (!is_first && ticket->load >= FEW_AHEAD &&
             duration_between(lane->busy_since, ticket->asked_at).nanoseconds > took)
        set_base(lane, max_u64(lane->base, took / 4 * 3));
}

static inline void learn(struct credit *credit, const struct ticket *ticket, uint64_t took,
                         struct instant now) {
    struct lane *lane = ticket->lane;
    uint64_t load = max_u64(ticket->load, lane->held);
    uint64_t sync = max_u64(credit->sync.nanoseconds, lane->told_sync);
    if (took >= sync && sync <= lane->timeout / 5 * 2 &&
        sync > max_u64(2 * lane->least, lane->timeout / 16) && lane->kind != LANE_READ) {
        set_base(lane, lane->least = sync); /* syncs have become slow, so it starts again */
        lane->syncs_slowly = true;
        lane->busy_until = (struct instant){0};
    }
    if (took > min_u64(2 * lane->base + lane->timeout / 32, lane->threshold)) {
        lane->busy_since = lane_is_busy(lane, now) ? lane->busy_since : now;
        lane->busy_until =
            instant_after(now, (struct duration){max_u64(lane->timeout / 2, 2 * lane->threshold)});
    }
    lane->is_late = took > lane->threshold;
    if (lane->is_late && lane_is_for_writes(lane))
        credit->late_writes = lane;
    lane->is_hurried = instant_before(now, credit->hurried_until[lane->keyspace]);
    uint32_t thirds = (credit->members[lane->keyspace].count - 1) / 3;
    lane->rivals = (uint8_t)min_u32(max_u32(thirds, 1), RIVALS_MAX);
    if (lane->is_late && took < lane->timeout / 2 && !awaits_slow_syncs(lane))
        find_longer_way(lane, ticket, took);
    else
        lane->leap = 0;
    /* A flood has taken far more since that question. But the first of a batch had little ahead,
     * and slow syncs make every answer part of a large batch. */
    uint64_t useful = lane->syncs_slowly ? 2 * load : max_u64(2 * ticket->load, lane->held / 2);
    if (lane->is_late)
        lane->limit = min_u64(lane->limit, max_u64(useful, LANE_FIRST / lane->rivals));
    if ((is_starting(lane) ? 4 : 2) * load >= lane->limit) /* else the limit has played no part */
        adapt_limit(ticket, crowds_out(ticket, credit->late_writes, now) ? 4 * took : took, now);
}

void credit_deinit(struct credit *credit) {
    for (uint32_t i = 0; i < credit->lanes.count; i += LANE_KINDS)
        memory_release(credit->lanes.items[i]);
    LIST_DEINIT(&credit->lanes);
    for (uint32_t keyspace = 0; keyspace < NODE_KEYSPACES_MAX; keyspace++)
        LIST_DEINIT(&credit->members[keyspace]);
}

uint64_t credit_held(const struct credit *credit) {
    uint64_t held = 0, full = 0;
    for (uint32_t i = 0; i < credit->lanes.count; i++) {
        const struct lane *lane = credit->lanes.items[i];
        CHECK(lane->asked <= lane->held && lane->is_full == (lane->held >= lane->limit));
        held += lane->held;
        full += lane->is_full;
    }
    CHECK(full == credit->full);
    return held;
}

/* The first writes of all nodes may meet in one queue, so a short timeout allows only few. A lane
 * begins with more where each doubling takes long. */
static uint64_t first_limit(const struct lane_path *path, uint32_t kind, struct duration timeout) {
    uint64_t first = kind >= LANE_FORWARD ? LANE_FIRST / 2 : LANE_FIRST;
    if (path->is_far || (kind == LANE_UPDATE && path->asks_far))
        return first * min_u64(8, 1 + 16 * path->longest_trip.nanoseconds / timeout.nanoseconds);
    if (kind == LANE_READ)
        return path->is_own ? 4 * first : first;
    bool is_short = timeout.nanoseconds < duration_of_seconds(1).nanoseconds;
    return is_short && path->sync.nanoseconds <= timeout.nanoseconds / 32 ? LANE_FIRST / 2 : first;
}

struct lane *credit_open(struct credit *credit, uint32_t keyspace, uint32_t member,
                         const struct lane_path *path) {
    while (credit->members[keyspace].count <= member)
        *LIST_ADD(&credit->members[keyspace]) = NULL; /* NOLINT(bugprone-sizeof-expression) */
    CHECK(credit->members[keyspace].items[member] == NULL);
    struct lane *lanes = memory_allocate(LANE_KINDS * sizeof *lanes);
    for (uint32_t kind = 0; kind < LANE_KINDS; kind++) {
        uint64_t sync = kind == LANE_READ ? 0 : path->sync.nanoseconds;
        uint64_t further = kind == LANE_UPDATE ? 2 : kind == LANE_FORWARD;
        uint64_t base = path->trip.nanoseconds + further * path->longest_trip.nanoseconds + sync;
        lanes[kind] = (struct lane){.limit = first_limit(path, kind, credit->timeout),
                                    .timeout = credit->timeout.nanoseconds,
                                    .least = max_u64(base, credit->timeout.nanoseconds / 32),
                                    .member = member,
                                    .keyspace = (uint8_t)keyspace,
                                    .kind = (uint8_t)kind,
                                    .syncs_slowly = sync > credit->timeout.nanoseconds / 32};
        set_base(&lanes[kind], lanes[kind].least);
        *LIST_ADD(&credit->lanes) = &lanes[kind]; /* NOLINT(bugprone-sizeof-expression) */
    }
    return credit->members[keyspace].items[member] = lanes;
}

static void set_held(struct credit *credit, struct lane *lane, uint64_t held) {
    lane->held = held;
    if (lane->is_full == (held >= lane->limit))
        return;
    lane->is_full = !lane->is_full;
    credit->full = lane->is_full ? credit->full + 1 : credit->full - 1;
}

void credit_withdraw_unused(struct credit *credit, enum lane_kind first) {
    for (uint32_t i = 0; i < credit->lanes.count; i++) {
        struct lane *lane = credit->lanes.items[i];
        if (lane->kind >= first && lane->held > 0 && !lane->is_full) {
            lane_cut(lane, lane->limit - lane->held);
            set_held(credit, lane, lane->held);
        }
    }
}

/* A question without an answer teaches something only when it is late already, and one that ends in
 * the step that began it has stood in no queue. */
static inline void settle(struct credit *credit, const struct ticket *ticket, bool is_answered,
                          struct instant now) {
    struct lane *lane = ticket->lane;
    if (ticket->number != 0) {
        uint64_t took = duration_between(ticket->asked_at, now).nanoseconds;
        lane->moved_at = is_answered ? now : lane->moved_at;
        if (is_answered && took != 0 && took < lane->base) {
            lane->least = min_u64(lane->least, took);
            set_base(lane, took);
        }
        if (took > (is_answered ? 0 : max_u64(lane->threshold, lane->timeout / 2)))
            learn(credit, ticket, took, now);
        lane->asked -= ticket->cost;
    }
    set_held(credit, lane, lane->held - ticket->cost);
}

void credit_take(struct credit *credit, struct credit_tickets *tickets, struct lane *lane,
                 uint64_t bytes, uint64_t number, struct instant now) {
    struct ticket *ticket = credit_find(tickets, lane->member, lane->kind);
    if (ticket == NULL)
        ticket = LIST_ADD(tickets);
    else
        settle(credit, ticket, false, now);
    set_held(credit, lane, lane->held + LANE_UNIT + bytes);
    *ticket = (struct ticket){lane, number, LANE_UNIT + bytes, lane->held, now};
    if (number == 0)
        return;
    if (lane->asked == 0)
        lane->moved_at = now;
    lane->asked += ticket->cost;
}

void credit_return(struct credit *credit, struct credit_tickets *tickets, struct ticket *ticket,
                   bool is_answered, struct instant now) {
    settle(credit, ticket, is_answered, now);
    *ticket = tickets->items[--tickets->count];
}
