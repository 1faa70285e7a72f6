#include "engine/node/replica/gc/expiry.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/stored_formats.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

void expiry_deinit(struct expiry *expiry) {
    index_walk_deinit(&expiry->walk);
    buffer_deinit(&expiry->old_name);
    buffer_deinit(&expiry->new_name);
}

/* --- the index -------------------------------------------------------------------------------- */

enum { STEPS_IN_LIFETIME = 16, STEP_MILLISECONDS_MAX = 1 << 16 };

/* Rounds up by at most a sixteenth of the lifetime, and about a minute. So a key whose deadline is
 * pushed back all the time seldom moves its entry. */
static uint64_t round_deadline(uint64_t deadline, struct timestamp changed) {
    uint64_t written = changed.value >> TIMESTAMP_LOGICAL_BITS;
    uint64_t lifetime = deadline > written ? deadline - written : 0;
    uint64_t step = min_u64(lifetime / STEPS_IN_LIFETIME, STEP_MILLISECONDS_MAX);
    return step == 0 ? deadline : deadline | (UINT64_MAX >> __builtin_clzll(step) >> 1);
}

/* Rounding has set a run of low bits. */
uint64_t expiry_earliest_deadline(uint64_t due) {
    return max_u64(due & (due + 1), due & ~(uint64_t)(STEP_MILLISECONDS_MAX - 1));
}

uint64_t expiry_latest_due(uint64_t deadline) {
    return deadline | (STEP_MILLISECONDS_MAX - 1);
}

uint64_t expiry_first_due(const struct node *node) {
    return node->replica->expiry.first_due;
}

uint64_t expiry_late_arrivals(const struct node *node) {
    return node->replica->expiry.late_arrivals;
}

/* This is kept out of line, so that the usual object pays nothing for its registers. */
__attribute__((noinline)) static uint64_t first_due_of(const struct object *object) {
    uint64_t due = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling_is_plain(sibling) || (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_OVERTAKEN)))
            continue;
        uint64_t deadline = sibling_deadline(sibling);
        if (deadline == DEADLINE_NONE)
            continue;
        uint64_t rounded = round_deadline(deadline, sibling_last_change(sibling));
        due = due == 0 ? rounded : min_u64(due, rounded);
    }
    return due;
}

uint64_t expiry_due(const struct object *object) {
    bool is_plain = object->sibling_count == 1 && sibling_is_plain(&object->siblings[0]);
    return is_plain ? 0 : first_due_of(object);
}

static struct bytes name_entry(struct buffer *name, uint64_t due, const struct placement *place,
                               struct bytes key) {
    buffer_clear(name);
    entry_key_encode(&(struct entry_key){.space = ENTRY_DEADLINE,
                                         .at = due,
                                         .partition = place->partition,
                                         .leaf = place->leaf,
                                         .key = key},
                     name);
    return buffer_bytes(name);
}

void expiry_leave_to_partition(struct node *node, uint16_t partition, uint64_t due) {
    struct partition_progress *all = node->replica->partition_horizon.partitions;
    if (all != NULL)
        all[partition].unvisited_deadline = min_u64(all[partition].unvisited_deadline, due);
}

void expiry_revisit(struct node *node, uint64_t from) {
    node->replica->expiry.revisit_from = min_u64(node->replica->expiry.revisit_from, from);
}

void expiry_revisit_all(struct node *node) {
    node->replica->expiry.first_due = node->replica->expiry.first_left = 0;
    expiry_revisit(node, 0);
}

void expiry_index(struct node *node, const struct placement *place, struct bytes key,
                  uint64_t due_before, const struct object *object, struct store_batch *batch) {
    struct expiry *expiry = &node->replica->expiry;
    uint64_t due = expiry_due(object);
    expiry->late_arrivals += due != 0 && !object_exists(object, node->wall);
    /* The walk passes over a key in quarantine, and must come back when a write has freed it. */
    if (due == due_before && (due == 0 || due >= expiry->first_due))
        return;
    if (due_before != 0 && due_before != due)
        batch->entries[batch->count++] = (struct store_entry){
            .key = name_entry(&expiry->old_name, due_before, place, key), .removed = true};
    if (due == 0)
        return;
    batch->entries[batch->count++] =
        (struct store_entry){.key = name_entry(&expiry->new_name, due, place, key)};
    expiry->first_due = min_u64(expiry->first_due, due);
    expiry->first_left = min_u64(expiry->first_left, due);
    expiry_leave_to_partition(node, place->partition, due);
    /* What has expired already comes from a hint or a repair, which is shed as it is stored. */
    if (due < expiry->shed_until && due >= gc_sheds_until(node).milliseconds)
        expiry->shed_until = due;
}

/* --- the cutoff ------------------------------------------------------------------------------- */

static struct wall_time wall_of(const struct node *node, uint32_t member) {
    return is_self(node, member) ? node->wall : node->peers->members[member]->skew.told;
}

/* The clock of a member that is away stands still. That of one never heard of is 0. */
static uint32_t slowest_member(const struct node *node) {
    uint32_t slowest = node->self;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (wall_of(node, member).milliseconds < wall_of(node, slowest).milliseconds)
            slowest = member;
    }
    return slowest;
}

static struct wall_time slowest_clock(const struct node *node) {
    return wall_of(node, slowest_member(node));
}

struct wall_time expiry_slowest_living_clock(const struct node *node) {
    struct wall_time slowest = node->wall;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!node->replica->trust.peers[member].is_dead)
            slowest.milliseconds =
                min_u64(slowest.milliseconds, wall_of(node, member).milliseconds);
    }
    return slowest;
}

/* Nearly always nothing is dropped at all, which is cheaper to see than the members' clocks. */
bool expiry_would_drop_live(const struct node *node, const struct object *object,
                            const struct object *other, struct timestamp known) {
    return object_would_drop_live(object, other, known, (struct wall_time){0}) &&
           object_would_drop_live(object, other, known, expiry_slowest_living_clock(node));
}

static uint32_t count_dead(const struct node *node) {
    uint32_t dead = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        dead += node->replica->trust.peers[member].is_dead;
    return dead;
}

/* By its own clock a node that is ahead would shed values that others still serve. So would a few
 * nodes that are cut off, by theirs. */
struct wall_time gc_sheds_until(const struct node *node) {
    bool sheds =
        node->replica->expiry.was_held_up || store_condition(node->store) == STORE_CONDITION_FULL;
    if (!sheds)
        return (struct wall_time){0};
    bool most_live = 2 * count_dead(node) < members_count(node);
    return most_live ? expiry_slowest_living_clock(node) : slowest_clock(node);
}

/* What the node knows can shrink: by damage, or when it gains a partition. */
bool expiry_knows(const struct node *node, const struct expiry_cutoff *cutoff) {
    struct timestamp known = horizon_removal_limit(&node->replica->horizon);
    return cutoff->wall.milliseconds != 0 && !timestamp_is_later(cutoff->noted_at, known);
}

bool expiry_cutoff_covers(const struct expiry_cutoff *cutoff, const struct sibling *sibling) {
    return !sibling_is_plain(sibling) && sibling_has_expired(sibling, cutoff->wall) &&
           !timestamp_is_later(sibling_last_change(sibling), cutoff->noted_at);
}

bool expiry_has_passed(const struct node *node, const struct sibling *sibling) {
    const struct expiry_cutoff *passed = &node->replica->expiry.passed;
    return expiry_cutoff_covers(passed, sibling) && expiry_knows(node, passed);
}

/* Clocks that were all ahead have been set back: what they showed then says nothing of now. */
static void follow_clocks_back(struct node *node, struct expiry_cutoff *cutoff,
                               struct wall_time slowest) {
    if (slowest.milliseconds == 0 || slowest.milliseconds >= cutoff->wall.milliseconds)
        return;
    MARK(node, EXPIRY_CUTOFF_SET_BACK);
    cutoff->wall = slowest;
}

/* A cutoff stays true with a later timestamp, so two join part by part. */
static void pass(struct expiry *expiry, const struct expiry_cutoff *cutoff) {
    struct expiry_cutoff *passed = &expiry->passed;
    passed->wall.milliseconds = max_u64(passed->wall.milliseconds, cutoff->wall.milliseconds);
    passed->noted_at = timestamp_later(passed->noted_at, cutoff->noted_at);
    expiry->has_new_cutoff = true;
}

/* The watermark passes a timestamp only by sessions that began after every member had promised it.
 * So step 2 holds for this node whichever member took step 1. */
bool expiry_adopt(struct node *node, const struct expiry_cutoff *cutoff) {
    struct expiry *expiry = &node->replica->expiry;
    bool is_later = cutoff->wall.milliseconds > expiry->passed.wall.milliseconds ||
                    timestamp_is_later(cutoff->noted_at, expiry->passed.noted_at);
    if (!is_later || !expiry_knows(node, cutoff) ||
        cutoff->wall.milliseconds > slowest_clock(node).milliseconds)
        return false;
    MARK(node, EXPIRY_CUTOFF_ADOPTED, .number = cutoff->wall.milliseconds);
    pass(expiry, cutoff);
    return true;
}

void expiry_advance_cutoff(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct wall_time slowest = slowest_clock(node);
    follow_clocks_back(node, &expiry->pending, slowest);
    follow_clocks_back(node, &expiry->passed, slowest);
    if (expiry_knows(node, &expiry->pending)) {
        MARK(node, EXPIRY_CUTOFF_PASSED, .number = expiry->pending.wall.milliseconds);
        pass(expiry, &expiry->pending);
        expiry->pending = (struct expiry_cutoff){0};
        expiry->was_held_up = false;
    }
    expiry->was_held_up |=
        store_condition(node->store) == STORE_CONDITION_FULL || count_dead(node) > 0;
    if (expiry->pending.wall.milliseconds != 0)
        horizon_want(node, expiry->pending.noted_at);
}

/* A promise costs every member a durable write, so only an entry that is due asks for one. */
void expiry_note_cutoff(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct wall_time slowest = slowest_clock(node);
    bool is_due = expiry->first_due < slowest.milliseconds;
    MARK_IF(node, !is_due && expiry_lag_milliseconds(node) > 0, EXPIRY_WAITS_FOR_CLOCK);
    if (!is_due || expiry->pending.wall.milliseconds != 0)
        return;
    expiry->pending.wall = slowest;
    expiry->pending.noted_at = logical_clock_tick(&node->clock, node->wall);
    horizon_want(node, expiry->pending.noted_at);
}

/* --- for operators ---------------------------------------------------------------------------- */

uint64_t expiry_removed(const struct node *node) {
    return node->replica->expiry.removed;
}

uint64_t expiry_shed(const struct node *node) {
    return node->replica->expiry.shed;
}

uint64_t expiry_lag_milliseconds(const struct node *node) {
    uint64_t first = node->replica->expiry.first_due;
    return first == 0 || first >= node->wall.milliseconds ? 0 : node->wall.milliseconds - first;
}

/* With default settings a healthy cluster stays well below this. */
enum { LAG_USUAL_MILLISECONDS = 10 * 60 * 1000 };

void expiry_explain(struct node *node, struct buffer *to) {
    if (expiry_lag_milliseconds(node) == 0 || horizon_explain_partitions(node, to))
        return;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        enum member_status status = membership_status(node->membership, member);
        if (is_self(node, member) || status == MEMBER_ALIVE)
            continue;
        buffer_append(to, node->members[member].name);
        text_append(to, status == MEMBER_UNKNOWN ? " was never met" : " is away");
        return;
    }
    if (expiry_lag_milliseconds(node) < LAG_USUAL_MILLISECONDS)
        return;
    uint32_t slowest = slowest_member(node);
    if (wall_of(node, slowest).milliseconds > node->replica->expiry.first_due) {
        horizon_explain(node, to);
        return;
    }
    buffer_append(to, node->members[slowest].name);
    text_append(to, " has a clock that is behind, or does not reach this node");
}
