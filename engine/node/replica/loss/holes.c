#include "engine/node/replica/loss/holes.h"

#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/loss/only_copy.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"

static struct hole *hole_of(const struct node *node, uint32_t partition) {
    CHECK(partition < node->config.partition_count);
    return &node->replica->holes.of[partition];
}

static const struct replica_set *replicas_of(const struct node *node, uint32_t partition) {
    return trust_replicas(&node->replica->trust, (uint16_t)partition);
}

bool holes_has(const struct node *node, uint16_t partition) {
    return node->replica->holes.count > 0 && hole_of(node, partition)->extent != HOLE_NONE;
}

/* Goes on to the next partition that has a hole. */
static bool next_hole(const struct node *node, uint16_t *partition) {
    if (node->replica->holes.count == 0)
        return false;
    while (*partition < node->config.partition_count && !holes_has(node, *partition))
        ++*partition;
    return *partition < node->config.partition_count;
}

void holes_note_news(struct node *node) {
    node->replica->holes.has_news = true;
    module_wake(node, MODULE_DAMAGE);
}

static void set_extent(struct node *node, uint16_t partition, enum hole_extent extent) {
    struct holes *holes = &node->replica->holes;
    struct hole *hole = hole_of(node, partition);
    holes->count = holes->count - (hole->extent != HOLE_NONE) + (extent != HOLE_NONE);
    holes->reported = min_u32(holes->reported, holes->count);
    holes->is_unsaved |= (hole->extent == HOLE_WHOLE) != (extent == HOLE_WHOLE);
    *hole = (struct hole){.extent = extent};
    holes_note_news(node);
}

/* --- which leaves ----------------------------------------------------------------------------- */

/* Goes on to the next range of the hole, which may be empty. `after` begins at 0. */
static bool next_range(const struct node *node, uint16_t partition, uint64_t *after,
                       struct leaf_range *range) {
    struct store_damage damage;
    *range = leaf_range_of_partition(partition);
    if (hole_of(node, partition)->extent == HOLE_WHOLE)
        return (*after)++ == 0;
    if (!store_next_damage(node->store, *after, &damage))
        return false;
    *after = damage.id;
    *range = leaf_range_common(*range, leaf_range_of_entries(damage.from, damage.to));
    return true;
}

static bool is_shared(const struct node *node, uint16_t partition, struct bytes theirs) {
    struct leaf_range range;
    for (uint64_t after = 0; theirs.size > 0 && next_range(node, partition, &after, &range);) {
        if (leaf_ranges_meet(theirs, range))
            return true;
    }
    return false;
}

void holes_list(const struct node *node, struct buffer *set) {
    struct leaf_range range;
    for (uint16_t partition = 0; next_hole(node, &partition); partition++) {
        for (uint64_t after = 0; next_range(node, partition, &after, &range);)
            leaf_ranges_add(set, range);
    }
    for (uint32_t i = 0; i < store_unreadable_count(node->store); i++) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (block.has_keys)
            leaf_ranges_add(set, leaf_range_of_entries(block.range.from, block.range.to));
    }
}

/* A repair may have put an older value in the place of the lost one, so the store's answer for the
 * key does not tell. */
bool holes_cover_key(const struct node *node, const struct placement *place, struct bytes key) {
    if (!holes_has(node, place->partition))
        return false;
    bool covers = hole_of(node, place->partition)->extent == HOLE_WHOLE;
    struct buffer name = {0};
    entry_key_encode(
        &(struct entry_key){
            .space = ENTRY_DATA, .partition = place->partition, .leaf = place->leaf, .key = key},
        &name);
    struct store_damage damage = {0};
    while (!covers && store_next_damage(node->store, damage.id, &damage))
        covers = bytes_compare(buffer_bytes(&name), damage.from) >= (damage.after ? 1 : 0) &&
                 (damage.to.size == 0 || bytes_compare(buffer_bytes(&name), damage.to) <= 0);
    buffer_deinit(&name);
    return covers;
}

/* --- how many intact replicas it takes -------------------------------------------------------- */

/* Whether every write quorum among these places has an intact replica. With w = 1 that never holds
 * after a loss, and whoever chose it has accepted what one disk may take. The operator has also
 * accepted the loss of a member that is given up, but that one vouches for nothing. */
static bool meets_quorums(const struct node *node, const struct placement *place, uint32_t places,
                          const struct keyspace_config *config, uint32_t intact) {
    const struct replica_set *set = replicas_of(node, place->partition);
    uint32_t count = 0, kept = 0, in_doubt = 0;
    for (uint32_t i = 0; i < place->n; i++) {
        uint32_t member = place->list[i];
        if ((places >> i & 1) == 0)
            continue;
        count++;
        if (member_parting(node, member) == MEMBER_IS_LOST)
            continue;
        kept++;
        in_doubt += (intact & replica_set_place_bit(set, member)) == 0;
    }
    uint32_t quorum = config->linearizable ? most_of(count) : config->w;
    return kept == 0 ? count > 0 : in_doubt < min_u32(kept, max_u32(quorum, 2));
}

/* The next replicas of a move have all writes from its joint phase on. A quarantined key that has
 * no other replica is left to only_copy.h. */
static bool is_enough(const struct node *node, uint16_t partition, enum hole_extent extent,
                      uint32_t intact) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        struct placement place = placement_in(node, keyspace, partition);
        if (!place.self_is_owner ||
            (extent == HOLE_IN_QUARANTINE && only_copy_is_here(node, &place)))
            continue;
        if (!meets_quorums(node, &place, place.was, &keyspace->before, intact) &&
            (node->moving.phase != MOVING_JOINT ||
             !meets_quorums(node, &place, place.will, &keyspace->after, intact)))
            return false;
    }
    return true;
}

static struct bytes told_by(const struct node *node, uint32_t member) {
    return buffer_bytes(&node->peers->members[member]->floor_holes);
}

/* This goes by what the others have last told. Only a session proves it. */
static bool can_be_closed(const struct node *node, uint16_t partition) {
    const struct replica_set *set = replicas_of(node, partition);
    uint32_t intact = hole_of(node, partition)->intact;
    for (uint32_t place = 0; replica_set_next_other(set, &place); place++)
        intact |= (uint32_t)!is_shared(node, partition, told_by(node, set->members[place]))
                  << place;
    return is_enough(node, partition, hole_of(node, partition)->extent, intact);
}

bool holes_could_be_filled(struct node *node, struct leaf_range range) {
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        struct leaf_range part = leaf_range_common(range, leaf_range_of_partition(partition));
        const struct replica_set *set = replicas_of(node, partition);
        uint32_t intact = 0;
        if (leaf_range_is_empty(part))
            continue;
        for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
            uint32_t member = set->members[place];
            if (peer_is_usable(node, member) && !leaf_ranges_meet(told_by(node, member), part))
                intact |= 1U << place;
        }
        if (!is_enough(node, (uint16_t)partition, HOLE_WHOLE, intact))
            return false;
    }
    return true;
}

bool holes_block_move(const struct node *node) {
    for (uint16_t i = 0; node->moving.phase != MOVING_NOT && next_hole(node, &i); i++) {
        if (replicas_of(node, i)->moves && !can_be_closed(node, i))
            return true;
    }
    return false;
}

/* --- opening and closing ---------------------------------------------------------------------- */

void holes_open(struct node *node, uint16_t partition, enum hole_extent extent) {
    CHECK(extent != HOLE_NONE);
    extent = hole_of(node, partition)->extent == HOLE_WHOLE ? HOLE_WHOLE : extent;
    if (!is_enough(node, partition, extent, 0))
        set_extent(node, partition, extent);
}

bool holes_can_close(const struct node *node) {
    return node_cluster_version(node) != 0;
}

void holes_note_session(struct node *node, uint16_t partition, uint32_t member,
                        struct bytes theirs) {
    if (holes_has(node, partition) && !is_shared(node, partition, theirs))
        hole_of(node, partition)->intact |=
            replica_set_place_bit(replicas_of(node, partition), member);
}

static bool is_compared(const struct node *node, uint16_t partition) {
    return !trust_must_sync(&node->replica->trust, partition);
}

void holes_review(struct node *node) {
    for (uint16_t i = 0; next_hole(node, &i); i++) {
        const struct hole *hole = hole_of(node, i);
        if (is_compared(node, i) && is_enough(node, i, hole->extent, hole->intact))
            set_extent(node, i, HOLE_NONE);
    }
}

void holes_look(struct node *node) {
    struct holes *holes = &node->replica->holes;
    holes_review(node);
    holes->has_news = false;
    holes->reported = 0;
    for (uint16_t i = 0; next_hole(node, &i); i++) {
        if (!is_compared(node, i))
            continue;
        if (!can_be_closed(node, i))
            holes->reported++;
        else if (holes_can_close(node))
            trust_require_sync(&node->replica->trust, i, TRUST_DATA_RETURNS);
    }
}

uint32_t holes_accept(struct node *node) {
    uint32_t before = node->replica->holes.count;
    for (uint16_t i = 0; next_hole(node, &i); i++) {
        if (is_compared(node, i) && !can_be_closed(node, i))
            set_extent(node, i, HOLE_NONE);
    }
    return before - node->replica->holes.count;
}

/* Places in the list of replicas may mean other members now. */
void holes_replicas_changed(struct node *node) {
    for (uint16_t i = 0; next_hole(node, &i); i++)
        set_extent(node, i, hole_of(node, i)->extent);
}

void holes_check(const struct node *node) {
    uint32_t count = 0;
    for (uint16_t i = 0; next_hole(node, &i); i++) {
        CHECK((hole_of(node, i)->intact & ~replica_set_others(replicas_of(node, i))) == 0);
        count++;
    }
    CHECK(count == node->replica->holes.count && node->replica->holes.reported <= count);
}
