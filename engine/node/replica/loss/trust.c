/* How the state of trust.h changes. trust_rules.c says what follows from it. */
#include "engine/node/replica/loss/trust.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"

/* No session that has this generation counts. */
static const uint64_t GENERATION_VOID = UINT64_MAX;

void trust_init(struct trust *trust, uint32_t partitions, uint32_t members, uint32_t self) {
    CHECK(self < members);
    *trust = (struct trust){
        .partitions = memory_allocate_zeroed(partitions, sizeof *trust->partitions),
        .peers = memory_allocate_zeroed(members, sizeof *trust->peers),
        .partition_count = partitions,
        .peer_count = members,
        .self = self,
    };
}

void trust_deinit(struct trust *trust) {
    memory_release(trust->partitions);
    memory_release(trust->peers);
    LIST_DEINIT(&trust->own);
    *trust = (struct trust){0};
}

void trust_lend_marks(struct trust *trust, struct mark_log *log) {
    trust->marks = log;
}

/* No other node could tell better what this one should have of the partition. */
static bool is_alone(const struct trust_partition *state) {
    const struct replica_set *set = &state->replicas;
    return set->count == 1 || (set->self != 0 && set->sharing == 0);
}

static bool has_gap(const struct trust_partition *state) {
    return state->replicas.self != 0 && state->gap != TRUST_OK;
}

static bool has_only_debt(const struct trust_partition *state) {
    return !has_gap(state) && state->debt != TRUST_OK;
}

/* Every change of a partition comes through here, so the counts stay right. */
static void update(struct trust *trust, uint16_t partition, const struct trust_partition *next) {
    CHECK(partition < trust->partition_count);
    struct trust_partition *state = &trust->partitions[partition];
    trust->out_of_sync = trust->out_of_sync - has_gap(state) + has_gap(next);
    trust->to_compare = trust->to_compare - has_only_debt(state) + has_only_debt(next);
    *state = *next;
}

void trust_check(const struct trust *trust) {
    uint32_t out_of_sync = 0, to_compare = 0;
    for (uint32_t i = 0; i < trust->partition_count; i++) {
        const struct trust_partition *state = &trust->partitions[i];
        if (state->gap == TRUST_OK && state->debt == TRUST_OK)
            continue;
        CHECK(state->debt == TRUST_OK || (state->replicas.self != 0 && !is_alone(state)));
        CHECK(!has_gap(state) || !is_alone(state));
        CHECK(state->synced >> state->replicas.count == 0);
        out_of_sync += has_gap(state);
        to_compare += has_only_debt(state);
    }
    CHECK(out_of_sync == trust->out_of_sync && to_compare == trust->to_compare);
    CHECK(!trust->peers[trust->self].shares && !trust->peers[trust->self].is_dead);
}

/* --- losses ----------------------------------------------------------------------------------- */

static void lose_partition(struct trust *trust, uint16_t partition, enum trust_reason why) {
    struct trust_partition next = trust->partitions[partition];
    if (is_alone(&next))
        return;
    MARK_IF(trust, next.gap == TRUST_OK, PARTITION_OUT_OF_SYNC, .partition = partition);
    trust->unsaved |= next.gap == TRUST_OK;
    next.gap = why;
    next.synced = 0;
    update(trust, partition, &next);
}

void trust_data_lost(struct trust *trust, int32_t partition, enum trust_reason why) {
    CHECK(partition == TRUST_NO_PARTITION ? why == TRUST_HINTS_LOST
                                          : why != TRUST_OK && why <= TRUST_MISSED_MOVE);
    for (uint32_t member = 0; member < trust->peer_count; member++)
        trust->peers[member].was_seen = false;
    if (partition == TRUST_NO_PARTITION)
        return;
    trust->generation++;
    if (partition != TRUST_ALL_PARTITIONS) {
        lose_partition(trust, (uint16_t)partition, why);
        return;
    }
    MARK_IF(trust, why == TRUST_OLD_COPY, ALL_PARTITIONS_DOUBTED);
    trust->unsaved = true;
    for (uint32_t i = 0; i < trust->partition_count; i++)
        lose_partition(trust, (uint16_t)i, why);
}

/* A session from before a replica lost something proves nothing: since then a write may have been
 * copied to a replica that was synced with already, and its source be gone. */
static void forget_promises(struct trust *trust) {
    for (uint32_t member = 0; member < trust->peer_count; member++) {
        trust->peers[member].session_promise = (struct timestamp){0};
        trust->peers[member].synced_promise = (struct timestamp){0};
    }
}

/* --- members and placement -------------------------------------------------------------------- */

static struct trust_peer *peer_of(const struct trust *trust, uint32_t member) {
    CHECK(member < trust->peer_count && member != trust->self);
    return &trust->peers[member];
}

void trust_add_peer(struct trust *trust, uint32_t member, bool is_new) {
    CHECK(member == trust->peer_count);
    trust->peers = memory_resize(trust->peers, ++trust->peer_count * sizeof *trust->peers);
    trust->peers[member] =
        (struct trust_peer){.was_seen = is_new, .is_caught_up = is_new, .was_compared = is_new};
}

void trust_remove_peer(struct trust *trust, uint32_t member) {
    *peer_of(trust, member) = (struct trust_peer){0};
}

void trust_note_status(struct trust *trust, uint32_t member, bool is_dead) {
    peer_of(trust, member)->is_dead = is_dead;
}

void trust_note_seen(struct trust *trust, uint32_t member, bool may_keep_last_copies) {
    peer_of(trust, member)->was_seen |= !may_keep_last_copies;
}

void trust_note_hinted(struct trust *trust, uint32_t member) {
    peer_of(trust, member)->hinted = HINTED_UNSYNCED;
    trust->has_hinted = true;
}

void trust_set_replicas(struct trust *trust, uint16_t partition, const struct replica_set *set) {
    CHECK(set->count > 0 && set->count <= RING_LIST_MAX);
    CHECK((set->self | set->current | set->sharing) >> set->count == 0);
    CHECK((set->self & set->sharing) == 0 && (set->self != 0 || set->sharing == 0));
    struct trust_partition next = trust->partitions[partition];
    next.replicas = *set;
    update(trust, partition, &next);
}

static enum trust_reason first_gap(const struct replica_set *set) {
    return (set->self & set->current) != 0 ? TRUST_INCOMPLETE : TRUST_NEW_REPLICA;
}

void trust_begin(struct trust *trust, uint16_t partition, bool was_in_sync) {
    struct trust_partition next = trust->partitions[partition];
    CHECK(next.synced == 0);
    next.gap = was_in_sync || is_alone(&next) ? TRUST_OK : first_gap(&next.replicas);
    update(trust, partition, &next);
}

void trust_replicas_changed(struct trust *trust, uint16_t partition, bool stayed) {
    struct trust_partition next = trust->partitions[partition];
    next.synced = next.given = 0;
    next.debt = TRUST_OK;
    if (!stayed || next.replicas.self == 0) {
        next.gap = TRUST_NEW_REPLICA;
        trust->generation++;
        trust->unsaved = true;
    }
    if (next.replicas.self != 0 && is_alone(&next))
        next.gap = TRUST_OK;
    update(trust, partition, &next);
}

void trust_placement_changed(struct trust *trust) {
    forget_promises(trust);
    for (uint32_t member = 0; member < trust->peer_count; member++)
        trust->peers[member].shares = false;
    trust->own.count = trust->partner_count = 0;
    for (uint32_t i = 0; i < trust->partition_count; i++) {
        const struct replica_set *set = &trust->partitions[i].replicas;
        if (set->self == 0)
            continue;
        *LIST_ADD(&trust->own) = (uint16_t)i;
        for (uint32_t place = 0; place < set->count; place++)
            trust->peers[set->members[place]].shares = set->members[place] != trust->self;
    }
    for (uint32_t member = 0; member < trust->peer_count; member++)
        trust->partner_count += trust->peers[member].shares;
}

/* TRUST_HINTS_LEAVE asks for fewer sessions than any other debt, so it replaces none. */
void trust_require_sync(struct trust *trust, uint16_t partition, enum trust_reason why) {
    struct trust_partition next = trust->partitions[partition];
    CHECK(why >= TRUST_NEW_KEYS && why <= TRUST_HINTS_LEAVE && next.replicas.self != 0);
    if (is_alone(&next) || (why == TRUST_HINTS_LEAVE && next.debt != TRUST_OK))
        return;
    trust->generation++;
    MARK_IF(trust, next.debt == TRUST_OK, COMPARISON_OWED, .partition = partition);
    if (!trust_must_sync(trust, partition))
        next.synced = 0; /* those sessions paid an earlier debt */
    next.given = 0;
    next.debt = why;
    update(trust, partition, &next);
}

/* --- sessions --------------------------------------------------------------------------------- */

void trust_session_begins(struct trust *trust, uint32_t member, struct timestamp promise) {
    peer_of(trust, member)->generation = trust->generation;
    peer_of(trust, member)->session_promise = promise;
    if (peer_of(trust, member)->hinted == HINTED_UNSYNCED)
        peer_of(trust, member)->hinted = HINTED_IN_SESSION;
}

void trust_session_is_partial(struct trust *trust, uint32_t member) {
    peer_of(trust, member)->session_promise = (struct timestamp){0};
}

void trust_void_sessions(struct trust *trust, uint32_t member) {
    struct trust_peer *peer = peer_of(trust, member);
    MARK_IF(trust, peer->incarnation != 0, PEER_RESTART_VOIDS_SESSIONS);
    peer->generation = GENERATION_VOID;
    forget_promises(trust);
}

/* A member that loses data begins a new incarnation. What it said before, such as what it knows,
 * does not hold for what it sends afterwards. */
void trust_session_answered(struct trust *trust, uint32_t member, uint64_t incarnation) {
    struct trust_peer *peer = peer_of(trust, member);
    peer->was_met = true;
    if (peer->incarnation == incarnation)
        return;
    trust_void_sessions(trust, member);
    peer->incarnation = incarnation;
}

bool trust_session_counts(const struct trust *trust, uint32_t member) {
    return peer_of(trust, member)->generation == trust->generation;
}

bool trust_note_synced(struct trust *trust, uint16_t partition, uint32_t member) {
    CHECK(trust_session_counts(trust, member));
    struct trust_partition *state = &trust->partitions[partition];
    if (trust_must_sync(trust, partition))
        state->synced |= replica_set_place_bit(&state->replicas, member);
    return trust_review(trust, partition);
}

void trust_note_given(struct trust *trust, uint16_t partition, uint32_t member) {
    CHECK(trust_session_counts(trust, member));
    struct trust_partition *state = &trust->partitions[partition];
    state->given |= replica_set_place_bit(&state->replicas, member);
    trust->has_given = true;
}

void trust_note_refused(struct trust *trust) {
    trust->was_refused = true;
}

/* The promise outlasts a later loss here. The watermark then waits for the partition itself, and by
 * the time that is in sync, every other replica has given back what it has. */
bool trust_session_ends(struct trust *trust, uint32_t member, bool has_caught_up) {
    struct trust_peer *peer = peer_of(trust, member);
    CHECK(trust_session_counts(trust, member));
    peer->is_caught_up |= has_caught_up;
    peer->was_compared |= has_caught_up;
    if (has_caught_up && peer->hinted == HINTED_IN_SESSION)
        peer->hinted = HINTED_NONE;
    if (peer->session_promise.value == 0)
        return false;
    peer->synced_promise = peer->session_promise;
    return true;
}

bool trust_review(struct trust *trust, uint16_t partition) {
    if (!trust_must_sync(trust, partition) || trust_awaited(trust, partition) != 0)
        return false;
    struct trust_partition next = trust->partitions[partition];
    MARK(trust, PARTITION_COMPARED, .partition = partition);
    MARK_IF(trust, next.gap != TRUST_OK, PARTITION_IN_SYNC, .partition = partition);
    trust->unsaved |= next.gap != TRUST_OK;
    next.gap = next.debt = TRUST_OK;
    update(trust, partition, &next);
    return true;
}
