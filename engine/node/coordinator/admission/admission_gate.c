/* Which lane a command waits for, and which replicas a request does without. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/quorum/owner_order.h"
#include "engine/store/store_turns.h"

/* A shorter queue is worth no hints. */
enum { SPARED_FROM = 16 * LANE_UNIT };

/* With so much unanswered, a replica is spared even if the others are busy. */
static uint64_t jammed_from(const struct lane *lane) {
    return 3 * max_u64(lane->limit, SPARED_FROM);
}

static struct lane *lane_at(struct node *node, const struct quorum *plan, uint32_t place,
                            enum lane_kind kind) {
    return &admission_lanes(node, plan->keyspace, plan->list[place])[kind];
}

/* Its time belongs to the commands that cannot do without it. */
static bool is_wanted(struct node *node, uint32_t member) {
    struct duration lately = {node->config.request_timeout.nanoseconds / 2};
    return peer_was_wanted(node->peers->members[member], lately, node->now);
}

/* Only owners can say that a key is absent, so fallbacks count for writes alone. */
static bool are_enough(struct node *node, const struct quorum *plan, struct instant began,
                       uint32_t owners, uint32_t fallbacks, unsigned needed) {
    uint32_t readers = owners & quorum_heard(plan) & route_readers(node, plan, began);
    return ((needed & QUORUM_OF_READ) == 0 || quorum_can_read(plan, readers, 0, NULL)) &&
           ((needed & QUORUM_OF_WRITE) == 0 || quorum_can_write(plan, owners, fallbacks, NULL));
}

/* A hint makes more work than it saves, so it takes idle replicas, for which nobody waits, to do
 * without a busy one. Fallbacks count only if all others are idle. Nothing is reserved with them,
 * so their credit must cover what has `passed` a busy replica, and is not answered yet. */
static bool others_suffice(struct node *node, const struct quorum *plan, struct instant began,
                           uint32_t others, uint64_t passed, enum lane_kind kind, unsigned needed) {
    uint32_t fallbacks = route_fallbacks(node, plan, began, (needed & QUORUM_OF_READ) != 0);
    uint32_t idle = 0;
    for (uint32_t i = 0; i < plan->list_size; i++) {
        if (!quorum_has(others | fallbacks, i))
            continue;
        const struct lane *lane = lane_at(node, plan, i, kind);
        bool is_idle = lane->first == NULL && lane_is_idle(lane, node->now);
        idle |= (uint32_t)(is_idle && (i < plan->n || passed < lane->limit)) << i;
    }
    fallbacks = (idle & others) == others ? idle & fallbacks : 0;
    return (idle & others) != 0 && are_enough(node, plan, began, idle & others, fallbacks, needed);
}

/* --- before a command begins ------------------------------------------------------------------ */

/* A whole line may overdraw at once, so the margin is small. */
static bool is_closed(const struct lane *lane, enum admission_turn turn) {
    if (turn == ADMISSION_OVERDRAWS)
        return lane->held >= lane->limit + lane->limit / 4 + LANE_UNIT;
    return lane->is_full || (turn == ADMISSION_IS_NEW && lane->first != NULL);
}

/* A busy replica answers in batches, and is often silent for its threshold. Commands that pass a
 * jammed one leave hints, so that takes a longer silence. */
static bool seems_stopped(const struct lane *lane, struct instant now) {
    uint64_t least = lane->held >= jammed_from(lane) ? lane->timeout / 2 : 0;
    return lane_is_silent(lane, max_u64(lane->threshold, least), now);
}

/* All replicas must have credit, unless the others make a quorum, and are idle or all that is left
 * to answer. This node's own lane always counts for writes, since it alone has their sum. */
static struct lane *replicas_gate(struct node *node, const struct quorum *plan, uint32_t usable,
                                  enum lane_kind kind, enum admission_turn turn) {
    unsigned needed = kind == LANE_READ ? QUORUM_OF_READ : QUORUM_OF_WRITE;
    struct lane *awaited = NULL;
    uint32_t closed = 0, stopped = 0;
    for (uint32_t i = 0; i < plan->n; i++) {
        struct lane *lane = lane_at(node, plan, i, kind);
        if (!quorum_has(usable, i) || !is_closed(lane, turn))
            continue;
        if (kind == LANE_WRITE && is_self(node, lane->member))
            return lane;
        closed |= 1U << i;
        stopped |= (uint32_t)seems_stopped(lane, node->now) << i;
        if (awaited == NULL || instant_before(awaited->moved_at, lane->moved_at))
            awaited = lane; /* of several, one may be dead and the others only busy */
    }
    struct instant began = {0};
    uint32_t fallbacks = closed == 0 ? 0 : route_fallbacks(node, plan, began, true);
    if (closed == 0 || !are_enough(node, plan, began, usable, fallbacks, needed) ||
        (closed == stopped && are_enough(node, plan, began, usable & ~closed, 0, needed)))
        return NULL;
    uint32_t open = usable & ~closed;
    uint64_t passed = awaited->held - awaited->asked;
    if (are_enough(node, plan, began, open, fallbacks, needed))
        return others_suffice(node, plan, began, open, passed, kind, needed) ? NULL : awaited;
    if (quorum_count(closed) == 1 && !is_self(node, awaited->member) &&
        !lane_is_idle(awaited, node->now))
        peer_note_wanted(node->peers->members[awaited->member], node->now);
    return awaited;
}

static struct lane *forward_gate(struct node *node, const struct quorum *plan, uint32_t takers,
                                 enum admission_turn turn) {
    struct lane *closed = &admission_lanes(node, plan->keyspace, node->self)[LANE_FORWARD];
    if (is_closed(closed, turn))
        return closed;
    closed = NULL;
    for (uint32_t i = 0; i < plan->n; i++) {
        struct lane *lane = lane_at(node, plan, i, LANE_FORWARD);
        if (quorum_has(takers, i) && !is_closed(lane, turn))
            return NULL;
        closed = closed == NULL && quorum_has(takers, i) ? lane : closed;
    }
    return closed;
}

/* An update's lane learns of a queue only after several round trips. The updates that this node
 * owns meet the same queue, so its lanes for writes show it sooner, unless syncs are slow. */
static struct lane *update_gate(struct node *node, const struct quorum *plan, uint32_t usable,
                                enum admission_turn turn) {
    uint32_t owner = update_first_owner(node, plan, usable, slow_members_places(node, plan), false);
    if (owner == MEMBER_NONE)
        return NULL;
    struct lane *lane = &admission_lanes(node, plan->keyspace, owner)[LANE_UPDATE];
    if (is_closed(lane, turn))
        return lane;
    lane = replicas_gate(node, plan, usable, LANE_WRITE, turn);
    return lane == NULL || lane->syncs_slowly || lane_is_idle(lane, node->now) ? NULL : lane;
}

struct lane *admission_gate(struct node *node, struct bytes key, enum admission_need need,
                            enum admission_turn turn) {
    if (need == ADMISSION_WALK) {
        struct lane *own = &admission_lanes(node, keyspace_of(node, key), node->self)[LANE_WALK];
        return is_closed(own, turn) ? own : NULL;
    }
    const struct quorum *plan = route_cache_plan(
        &node->coordinator->routes, node, keyspace_of(node, key), partition_of_key(node, key),
        need == ADMISSION_CONDITION ? &QUORUMS_OF_BALLOT : &QUORUMS_OF_KEYSPACE);
    node->coordinator->credit.sync = store_sync_time(node->store);
    if (plan == NULL)
        return NULL;
    uint32_t usable = route_owners(node, plan, (struct instant){0}) & ~(uint32_t)plan->left_out;
    if (need == ADMISSION_READ)
        return replicas_gate(node, plan, usable, LANE_READ, turn);
    if (need >= ADMISSION_UPDATE || plan->keyspace->config.linearizable)
        return update_gate(node, plan, usable, turn);
    struct lane *lane =
        plan->self_is_owner ? replicas_gate(node, plan, usable, LANE_WRITE, turn) : NULL;
    if (lane != NULL || (plan->self_is_owner && need == ADMISSION_WRITE))
        return lane;
    return forward_gate(node, plan, usable & quorum_to_forward(plan), turn);
}

/* --- while a request runs --------------------------------------------------------------------- */

uint32_t admission_spare(struct node *node, const struct request *request, uint32_t usable,
                         unsigned needed) {
    const struct quorum *plan = &request->round.quorum;
    enum lane_kind kind = request->round.kind == ROUND_WRITE ? LANE_WRITE : LANE_READ;
    uint32_t spared = 0, jammed = 0;
    for (uint32_t i = 0; i < plan->n; i++) {
        if (!quorum_has(usable, i) || is_self(node, plan->list[i]))
            continue;
        const struct lane *lane = lane_at(node, plan, i, kind);
        uint64_t most = max_u64(lane->limit, SPARED_FROM);
        bool is_behind = lane->asked >= most && !lane_is_idle(lane, node->now);
        if (is_behind && lane->asked >= jammed_from(lane))
            jammed |= 1U << i;
        else if (is_behind || is_wanted(node, lane->member))
            spared |= 1U << i;
    }
    spared |= jammed;
    if (spared != 0 &&
        !others_suffice(node, plan, request->began, usable & ~spared, 0, kind, needed))
        spared = are_enough(node, plan, request->began, usable & ~jammed, 0, needed) ? jammed : 0;
    MARK_IF(node, spared != 0, SLOW_REPLICA_SPARED);
    return spared;
}

bool admission_is_behind(struct node *node, const struct request *request, uint32_t member) {
    return admission_lanes(node, request->round.quorum.keyspace, member)[LANE_FORWARD].is_full ||
           is_wanted(node, member);
}

/* A hedge is for a replica that has stopped. If others are busy too, none has. */
bool admission_several_are_busy(struct node *node, const struct request *request) {
    const struct quorum *plan = &request->round.quorum;
    bool reads = request->round.kind == ROUND_READ;
    enum lane_kind kind = reads ? LANE_READ : LANE_WRITE;
    const struct lane *own = admission_lanes(node, plan->keyspace, node->self);
    uint32_t busy = (uint32_t)!lane_is_idle(&own[kind], node->now) +
                    (!reads && !lane_is_idle(&own[LANE_FORWARD], node->now));
    for (uint32_t i = 0; i < plan->list_size; i++) {
        if (!is_self(node, plan->list[i]) && member_is_near(node, plan->list[i]))
            busy += lane_is_busy(lane_at(node, plan, i, kind), node->now) ||
                    (!reads && lane_is_busy(lane_at(node, plan, i, LANE_FORWARD), node->now));
    }
    return busy >= 2 || (request->phase == REQUEST_ANSWERED && node->figures.clients_waiting > 0);
}

bool admission_own_writes_queue(struct node *node, const struct keyspace *keyspace) {
    return lane_is_busy(&admission_lanes(node, keyspace, node->self)[LANE_WRITE], node->now);
}

/* The other disks have the same load, so it is no surprise that they are late too. */
bool admission_awaits_queues(struct node *node, const struct request *request) {
    return admission_several_are_busy(node, request) ||
           (request->round.kind == ROUND_WRITE &&
            (request->round.own_sync == OWN_SYNC_AWAITED ||
             admission_own_writes_queue(node, request->round.quorum.keyspace)));
}
