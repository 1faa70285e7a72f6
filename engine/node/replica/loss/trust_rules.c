/* What follows from the state of trust.h. Nothing here changes it. */
#include "engine/base/mark.h"
#include "engine/node/replica/loss/trust.h"

const char *trust_reason_text(enum trust_reason reason) {
#define AS_TEXT(name, text) text,
    static const char *const TEXTS[] = {TRUST_REASONS(AS_TEXT)};
#undef AS_TEXT
    return TEXTS[reason];
}

static bool has(uint32_t places, uint32_t place) {
    return (places >> place & 1) != 0;
}

uint32_t replica_set_place_bit(const struct replica_set *set, uint32_t member) {
    for (uint32_t place = 0; place < set->count; place++) {
        if (set->members[place] == member)
            return 1u << place;
    }
    return 0;
}

static uint32_t places_of(const struct trust *trust, const struct replica_set *set,
                          enum member_parting parting) {
    uint32_t places = 0;
    for (uint32_t place = 0; place < set->count; place++)
        places |= (uint32_t)(trust->peers[set->members[place]].parting == parting) << place;
    return places;
}

static bool is_dead(const struct trust *trust, uint32_t member) {
    return member != MEMBER_NONE && trust->peers[member].is_dead;
}

/* --- for whom this node vouches --------------------------------------------------------------- */

bool trust_may_have_unsynced(const struct trust *trust, uint32_t member) {
    return member != trust->self && trust->may_have_lost_writes &&
           !trust->peers[member].was_compared;
}

/* The member may have the last copy of a write that this node has lost, where either kept it as a
 * hint. A joining node has had none. */
static bool may_keep_hints(const struct trust *trust, uint32_t member) {
    return member != trust->self && !trust->peers[member].was_seen && trust->is_sloppy &&
           !trust->is_joining;
}

/* A node that only gets the partition now has acknowledged nothing of it. */
static enum trust_reason why_not_vouched(const struct trust *trust,
                                         const struct trust_partition *state, uint32_t member) {
    if ((state->replicas.self & state->replicas.current) == 0)
        return TRUST_OK;
    if (state->gap != TRUST_OK)
        return state->gap;
    return trust_may_have_unsynced(trust, member) ? TRUST_RESTARTED : TRUST_OK;
}

bool trust_may_have_more(const struct trust *trust, uint32_t member) {
    return trust_may_have_unsynced(trust, member) || may_keep_hints(trust, member);
}

/* An earlier life has left no note of its fallbacks. */
bool trust_rests_on_hints(const struct trust *trust) {
    if (!trust->is_sloppy || !(trust->has_hinted || trust->has_restarted))
        return false;
    for (uint32_t member = 0; member < trust->peer_count; member++) {
        const struct trust_peer *peer = &trust->peers[member];
        if (peer->shares &&
            (peer->hinted != HINTED_NONE || (trust->has_restarted && !peer->is_caught_up)))
            return true;
    }
    return false;
}

enum trust_reason trust_needs_member(const struct trust *trust, uint32_t member) {
    for (uint32_t i = 0; i < trust->partition_count; i++) {
        const struct trust_partition *state = &trust->partitions[i];
        enum trust_reason reason = why_not_vouched(trust, state, member);
        if (reason != TRUST_OK &&
            (replica_set_place_bit(&state->replicas, member) & state->replicas.sharing) != 0)
            return reason;
    }
    return may_keep_hints(trust, member) ? TRUST_HINTS_LOST : TRUST_OK;
}

/* --- which sessions are needed ---------------------------------------------------------------- */

static bool has_dead_leaver(const struct trust *trust, const struct replica_set *set) {
    uint32_t leavers = places_of(trust, set, MEMBER_LEAVES) & set->sharing;
    for (uint32_t place = 0; leavers >> place != 0; place++) {
        if (has(leavers, place) && is_dead(trust, set->members[place]))
            return true;
    }
    return false;
}

uint32_t trust_required(const struct trust *trust, uint16_t partition) {
    const struct replica_set *set = &trust->partitions[partition].replicas;
    uint32_t lost = places_of(trust, set, MEMBER_IS_LOST) & set->sharing;
    MARK_IF(trust, lost != 0, LEAVER_PASSED_OVER);
    MARK_IF(trust, has_dead_leaver(trust, set), LEAVER_NOT_SPARED);
    return set->sharing & ~lost;
}

/* For TRUST_HINTS_LEAVE the next replicas are left out. They fetch the partition themselves, and a
 * session from here would push the same keys a second time. */
static uint32_t places_done(const struct trust_partition *state) {
    bool spares_next = state->debt == TRUST_HINTS_LEAVE && state->gap == TRUST_OK;
    return state->synced | (spares_next ? ~(uint32_t)state->replicas.current : 0);
}

uint32_t trust_awaited(const struct trust *trust, uint16_t partition) {
    return trust_required(trust, partition) & ~places_done(&trust->partitions[partition]);
}

bool trust_has_synced(const struct trust *trust, uint16_t partition, uint32_t member) {
    const struct trust_partition *state = &trust->partitions[partition];
    return (places_done(state) & replica_set_place_bit(&state->replicas, member)) != 0;
}

/* Being in sync says nothing of keys that the replica did not own, nor of writes that did not need
 * it: one that two of three acknowledged may be missing on the third. */
enum trust_reason trust_debt_of_move(const struct trust *trust, uint16_t partition,
                                     bool keyspaces_change) {
    const struct replica_set *set = &trust->partitions[partition].replicas;
    if (set->self == 0 || !set->moves)
        return TRUST_OK;
    if ((set->owned & set->not_current) != 0)
        return TRUST_NEW_KEYS;
    if (keyspaces_change)
        return TRUST_NEW_KEYSPACES;
    if (set->loses_copies)
        return TRUST_REPLICAS_LEAVE;
    /* Streaming may find damage here. Then this node must not have said that it is ready. */
    return set->current == set->self ? TRUST_ONLY_REPLICA : TRUST_OK;
}

bool trust_hints_may_leave(const struct trust *trust) {
    for (uint32_t member = 0; member < trust->peer_count; member++) {
        if (trust->peers[member].parting != MEMBER_STAYS)
            return trust->is_sloppy;
    }
    return false;
}

/* --- what the replica may do ------------------------------------------------------------------ */

static bool leaves(const struct trust *trust) {
    return trust->peers[trust->self].parting != MEMBER_STAYS;
}

static bool is_any_lost(const struct trust *trust) {
    for (uint32_t member = 0; member < trust->peer_count; member++) {
        if (trust->peers[member].parting == MEMBER_IS_LOST)
            return true;
    }
    return false;
}

/* What an old replica takes in a move is one more copy. A write can do without that while it keeps
 * the copies that it has: each replica that goes is then followed by a new one, which has compared
 * with all, and a leaving node delivers its hints. Not so if replicas become fewer, or if hints are
 * lost with a member and no new replica makes up for them. A leaving node's copy counts for nothing
 * afterwards. */
bool trust_may_only_give(const struct trust *trust, uint16_t partition) {
    const struct trust_partition *state = &trust->partitions[partition];
    bool is_for_copies = state->debt == TRUST_REPLICAS_LEAVE || state->debt == TRUST_ONLY_REPLICA ||
                         state->debt == TRUST_HINTS_LEAVE;
    if (state->gap != TRUST_OK || !is_for_copies)
        return false;
    return leaves(trust) ||
           (state->replicas.moves ? !state->replicas.shrinks : !is_any_lost(trust));
}

static uint32_t places_given(const struct trust *trust, uint16_t partition) {
    uint32_t given = trust->partitions[partition].given;
    return given != 0 && trust_may_only_give(trust, partition) ? given : 0;
}

bool trust_has_given(const struct trust *trust, uint16_t partition, uint32_t member) {
    uint32_t given = places_given(trust, partition);
    return given != 0 &&
           (given & replica_set_place_bit(trust_replicas(trust, partition), member)) != 0;
}

static bool has_given_to_all(const struct trust *trust, uint16_t partition) {
    uint32_t given = places_given(trust, partition);
    return given != 0 && (trust_awaited(trust, partition) & ~given) == 0;
}

static enum trust_reason find_reason(const struct trust *trust, enum trust_duty duty,
                                     const struct trust_partition *state) {
    const struct replica_set *set = &state->replicas;
    if (set->self == 0)
        return TRUST_OK;
    /* Nobody waits for partitions that a leaving node lacks. It does sync those that it has:
     * nodes of release 0.4 may have skipped it while it was away. */
    if (state->gap != TRUST_OK)
        return duty == TRUST_MOVE && leaves(trust) ? TRUST_OK : state->gap;
    return duty != TRUST_READS || (set->owned & trust_unfilled(state)) != 0 ? state->debt
                                                                            : TRUST_OK;
}

struct trust_obstacle trust_obstacle(const struct trust *trust, enum trust_duty duty,
                                     uint16_t partition) {
    CHECK(partition < trust->partition_count);
    const struct trust_partition *state = &trust->partitions[partition];
    struct trust_obstacle obstacle = {find_reason(trust, duty, state), MEMBER_NONE};
    if (duty == TRUST_MOVE && has_given_to_all(trust, partition))
        obstacle.reason = TRUST_OK;
    uint32_t awaited = obstacle.reason == TRUST_OK ? 0 : trust_awaited(trust, partition);
    for (uint32_t place = 0; awaited >> place != 0; place++) {
        uint32_t member = state->replicas.members[place];
        if (has(awaited, place) && (obstacle.member == MEMBER_NONE || is_dead(trust, member)))
            obstacle.member = member;
    }
    return obstacle;
}

static struct trust_obstacle worse(const struct trust *trust, struct trust_obstacle first,
                                   struct trust_obstacle next) {
    bool is_stuck = is_dead(trust, next.member) && !is_dead(trust, first.member);
    return first.reason == TRUST_OK || is_stuck ? next : first;
}

struct trust_obstacle trust_first_obstacle(const struct trust *trust, enum trust_duty duty,
                                           uint32_t *count) {
    struct trust_obstacle first = {TRUST_OK, MEMBER_NONE};
    *count = 0;
    for (uint32_t i = 0; trust_count_to_sync(trust) > 0 && i < trust->partition_count; i++) {
        struct trust_obstacle next = trust_obstacle(trust, duty, (uint16_t)i);
        *count += next.reason != TRUST_OK;
        first = worse(trust, first, next);
    }
    CHECK(duty != TRUST_MOVE ||
          (first.reason == TRUST_OK) == (trust_count_move_obstacles(trust) == 0));
    return first;
}

uint32_t trust_count_move_obstacles(const struct trust *trust) {
    uint32_t count = leaves(trust) ? trust->to_compare : trust_count_to_sync(trust);
    for (uint32_t i = 0; trust->has_given && count > 0 && i < trust->partition_count; i++)
        count -= has_given_to_all(trust, (uint16_t)i);
    return count;
}

/* A quorum would not do: a write with w = 1 may lie on the one peer that is left out. */
struct timestamp trust_synced_promise(const struct trust *trust, uint32_t *last) {
    struct timestamp least = {UINT64_MAX};
    *last = MEMBER_NONE;
    for (uint32_t member = 0; member < trust->peer_count; member++) {
        const struct trust_peer *peer = &trust->peers[member];
        if (peer->shares && (*last == MEMBER_NONE || peer->synced_promise.value < least.value)) {
            least = peer->synced_promise;
            *last = member;
        }
    }
    return least;
}
