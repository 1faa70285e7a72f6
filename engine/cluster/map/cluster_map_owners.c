#include "engine/cluster/map/cluster_map_owners.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/key_places.h"

/* Who has the member's partitions from now on: itself, or the newcomer that replaces it. */
static struct bytes heir_of(const struct map_contents *draft, struct bytes name) {
    for (uint32_t i = 0; i < draft->staged_count; i++) {
        const struct map_change *change = &draft->staged[i];
        if (change->kind == MAP_REPLACE && bytes_equal(change->name, name))
            name = change->member.name;
    }
    return name;
}

/* With the weight and the place that it had: what changes makes partitions move. A newcomer that
 * replaces it stands in for it, as if it had always had its partitions. */
static struct ring_member former_member(const struct map_contents *draft,
                                        const struct map_member *before) {
    struct ring_member former = map_member_on_ring(before);
    struct bytes heir = heir_of(draft, before->name);
    if (bytes_equal(heir, before->name))
        return former;
    uint32_t place = 0;
    while (place < draft->member_count && !bytes_equal(draft->members[place].name, heir))
        place++;
    CHECK(place < draft->member_count);
    former.id = draft->members[place].id;
    former.host = hash64(draft->members[place].host);
    return former;
}

/* Whether a member that was joining is taken out again, and nobody replaces it. */
static bool is_withdrawn(const struct map_contents *draft, const struct map_member *member) {
    if (member->standing != STANDING_JOINING ||
        !bytes_equal(heir_of(draft, member->name), member->name))
        return false;
    for (uint32_t i = 0; i < draft->member_count; i++) {
        if (draft->members[i].id == member->id)
            return map_member_leaves(&draft->members[i]);
    }
    return true;
}

/* A partition that was on its way to such a member is still where it was. */
static const struct map_owners *starting_point(const struct map_contents *draft,
                                               const struct map_contents *before,
                                               const struct map_partition *partition) {
    const struct map_owners *next = &partition->next;
    for (uint32_t i = 0; next->count == partition->owners.count && i < next->count; i++) {
        if (is_withdrawn(draft, &before->members[next->members[i]]))
            return &partition->owners;
    }
    return map_partition_target(partition);
}

/* Where partitions are, or are on their way to. */
static struct owners former_owners(const struct map_contents *draft,
                                   const struct map_contents *before, struct ring_member *members) {
    for (uint32_t i = 0; i < before->member_count; i++)
        members[i] = former_member(draft, &before->members[i]);
    struct owners former = {.members = members,
                            .member_count = before->member_count,
                            .partition_count = before->partition_count,
                            .copies = map_partition_target(&before->partitions[0])->count};
    size_t size = (size_t)former.partition_count * former.copies;
    former.lists = memory_allocate(size * sizeof *former.lists);
    for (size_t i = 0; i < size; i++)
        former.lists[i] = starting_point(draft, before, &before->partitions[i / former.copies])
                              ->members[i % former.copies];
    return former;
}

static bool owners_are_equal(const struct map_owners *left, const struct map_owners *right) {
    return left->count == right->count &&
           memcmp(left->members, right->members, left->count * sizeof *left->members) == 0;
}

/* Then every partition goes through the phases of a move, also where its owners stay: requests of
 * the time before and of the time after would not meet. */
static bool promises_change(const struct map_contents *draft) {
    return draft->next_keyspace_count > 0;
}

static bool any_keyspace_is_staged(const struct map_contents *draft) {
    uint32_t i = 0;
    while (i < draft->staged_count && draft->staged[i].kind != MAP_KEYSPACE)
        i++;
    return i < draft->staged_count;
}

/* Whether one of these owners has just begun to leave, or is given up. A move that is under way
 * then begins anew: another replica may have got a write from that owner since it was compared
 * with. Nodes of release 0.4 also look again whether they may skip it. */
static bool any_begins_to_leave(const struct map_contents *draft, const struct map_contents *before,
                                const struct map_owners *owners) {
    for (uint32_t i = 0; before != NULL && i < owners->count; i++) {
        const struct map_member *owner = &draft->members[owners->members[i]];
        for (uint32_t j = 0; map_member_leaves(owner) && j < before->member_count; j++) {
            if (before->members[j].id == owner->id &&
                before->members[j].standing != owner->standing)
                return true;
        }
    }
    return false;
}

/* A leaver that owns nothing may still keep hints, and only the phases of a move wait for these.
 * So one partition goes through them, and stays where it is. */
static void move_for_idle_leavers(struct map_contents *draft) {
    bool leaves = false, moves = false;
    for (uint32_t i = 0; i < draft->member_count; i++)
        leaves |= draft->members[i].standing == STANDING_LEAVING;
    for (uint32_t i = 0; i < draft->partition_count; i++)
        moves |= draft->partitions[i].next.count > 0;
    if (!leaves || moves)
        return;
    draft->partitions[0].next = draft->partitions[0].owners;
    draft->partitions[0].since = draft->version;
}

/* A partition has as many owners as all keyspaces together have places. */
static void decide(const struct map_contents *draft, const struct ring_member *members,
                   uint32_t member_count, const struct owners *former, struct owners *next) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(draft, &count);
    struct spread spread = key_places_spread(keyspaces, count);
    spread_decide(&spread, next, members, member_count, draft->partition_count,
                  key_places_count(keyspaces, count), former);
}

void map_draft_place(struct map_contents *draft, const struct map_contents *before) {
    struct ring_member *staying = memory_allocate(draft->member_count * sizeof *staying);
    uint16_t *places = memory_allocate(draft->member_count * sizeof *places);
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->member_count; i++) {
        if (map_member_leaves(&draft->members[i]))
            continue;
        places[count] = (uint16_t)i;
        staying[count++] = map_member_on_ring(&draft->members[i]);
    }
    struct ring_member *members = NULL;
    struct owners former = {0}, next;
    if (before != NULL) {
        members = memory_allocate(before->member_count * sizeof *members);
        former = former_owners(draft, before, members);
    }
    /* Also when a change of promises is taken back: next owners lose the keys that it gave them. */
    bool has_other_promises =
        any_keyspace_is_staged(draft) &&
        (promises_change(draft) || (before != NULL && promises_change(before)));
    decide(draft, staying, count, before == NULL ? NULL : &former, &next);
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        struct map_partition *partition = &draft->partitions[i];
        const uint16_t *list = placement_owners(&next, i);
        struct map_owners target = {.count = (uint8_t)next.copies};
        for (uint32_t j = 0; j < next.copies; j++)
            target.members[j] = places[list[j]];
        bool stays = owners_are_equal(&target, &partition->owners) && !promises_change(draft);
        struct map_owners wanted = stays ? (struct map_owners){0} : target;
        if (!owners_are_equal(&wanted, &partition->next) || has_other_promises ||
            any_begins_to_leave(draft, before, &partition->owners))
            partition->since = draft->version;
        partition->next = wanted;
    }
    move_for_idle_leavers(draft);
    placement_deinit(&next);
    memory_release(former.lists);
    memory_release(places);
    memory_release(staying);
    memory_release(members);
}

struct ring_member map_member_on_ring(const struct map_member *member) {
    return (struct ring_member){.id = member->id,
                                .weight = member->weight,
                                .host = hash64(member->host),
                                .rack = hash64(member->rack),
                                .datacentre = hash64(member->datacentre)};
}
