#include "engine/placement/spread.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/places.h"

/* --- positions -------------------------------------------------------------------------------- */

static uint32_t count_of(const struct spread *spread, uint64_t centre) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < spread->count; i++)
        count += spread->centre[i] == centre;
    return count;
}

/* Of the data centres in which a list of this total still lacks its replica number `round`, the one
 * with the least name; null when there is none. */
static const struct centre *find_lacking(const struct spread *spread,
                                         const struct centres *const *lists, uint32_t count,
                                         uint32_t total, uint32_t round) {
    const struct centre *least = NULL;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t named = centres_total(lists[i]) == total ? lists[i]->count : 0;
        for (const struct centre *centre = lists[i]->list; centre < lists[i]->list + named;
             centre++) {
            if (centre->n >= round && count_of(spread, hash64(centre->name)) < round &&
                (least == NULL || bytes_compare(centre->name, least->name) < 0))
                least = centre;
        }
    }
    return least;
}

/* The smallest lists come first, and their data centres get one more position each in turn. Stored
 * maps rely on this order, because they do not say which positions a keyspace has. */
void spread_init(struct spread *spread, const struct centres *const *lists, uint32_t count) {
    *spread = (struct spread){0};
    for (uint32_t total = 1; total <= CENTRE_REPLICAS_MAX; total++) {
        for (uint32_t round = 1; round <= total; round++) {
            const struct centre *centre;
            while ((centre = find_lacking(spread, lists, count, total, round)) != NULL) {
                spread->overflows = spread->count == PLACEMENT_COPIES_MAX;
                if (spread->overflows)
                    return;
                spread->centre[spread->count++] = hash64(centre->name);
            }
        }
    }
}

/* --- data centres ----------------------------------------------------------------------------- */

/* The members of one data centre. */
struct part {
    uint64_t centre;
    struct ring_member *members;
    uint16_t *indexes; /* among all members */
    uint32_t member_count;
    uint32_t hosts;
    uint32_t wanted; /* positions */
    struct ring ring;
    struct owners owners;
};

struct parts {
    struct part *list; /* by the first member of each */
    uint32_t count;
    uint32_t hosts;
};

static struct part *find_part(const struct parts *parts, uint64_t centre) {
    uint32_t i = 0;
    while (i < parts->count && parts->list[i].centre != centre)
        i++;
    return i == parts->count ? NULL : &parts->list[i];
}

static void count_hosts(struct part *part) {
    struct places places;
    places_init(&places, part->members, part->member_count);
    part->hosts = places.count[PLACE_HOST];
    places_deinit(&places);
}

static void parts_init(struct parts *parts, const struct ring_member *members,
                       uint32_t member_count) {
    *parts = (struct parts){.list = memory_allocate_zeroed(member_count, sizeof *parts->list)};
    for (uint32_t i = 0; i < member_count; i++) {
        struct part *part = find_part(parts, members[i].datacentre);
        if (part == NULL) {
            part = &parts->list[parts->count++];
            part->centre = members[i].datacentre;
            part->members = memory_allocate(member_count * sizeof *part->members);
            part->indexes = memory_allocate(member_count * sizeof *part->indexes);
        }
        part->indexes[part->member_count] = (uint16_t)i;
        part->members[part->member_count++] = members[i];
    }
    for (uint32_t i = 0; i < parts->count; i++) {
        count_hosts(&parts->list[i]);
        parts->hosts += parts->list[i].hosts;
    }
}

static void parts_deinit(struct parts *parts) {
    for (uint32_t i = 0; i < parts->count; i++) {
        ring_deinit(&parts->list[i].ring);
        placement_deinit(&parts->list[i].owners);
        memory_release(parts->list[i].members);
        memory_release(parts->list[i].indexes);
    }
    memory_release(parts->list);
}

/* The data centre that has the fewest positions, and a host for one more. */
static struct part *find_rest(const struct parts *parts) {
    struct part *best = NULL;
    for (uint32_t i = 0; i < parts->count; i++) {
        struct part *part = &parts->list[i];
        if (part->wanted < part->hosts && (best == NULL || part->wanted < best->wanted))
            best = part;
    }
    CHECK(best != NULL);
    return best;
}

/* Deals so many positions out: first as the keyspaces want them, then evenly. A data centre that is
 * gone, or has too few hosts, leaves its positions to the others. */
static uint32_t deal(const struct spread *spread, struct parts *parts, uint32_t wanted,
                     struct part **positions) {
    uint32_t count = 0;
    wanted = wanted < parts->hosts ? wanted : parts->hosts;
    for (uint32_t i = 0; i < spread->count && count < wanted; i++) {
        struct part *part = find_part(parts, spread->centre[i]);
        if (part == NULL || part->wanted == part->hosts)
            continue;
        part->wanted++;
        positions[count++] = part;
    }
    while (count < wanted) {
        positions[count] = find_rest(parts);
        positions[count++]->wanted++;
    }
    return count;
}

uint32_t spread_count_in(const struct spread *spread, const struct ring_member *members,
                         uint32_t member_count, uint32_t copies, uint64_t centre) {
    CHECK(spread->count > 0 && copies <= PLACEMENT_COPIES_MAX);
    struct parts parts;
    struct part *positions[PLACEMENT_COPIES_MAX];
    parts_init(&parts, members, member_count);
    (void)deal(spread, &parts, copies, positions);
    const struct part *part = find_part(&parts, centre);
    uint32_t count = part == NULL ? 0 : part->wanted;
    parts_deinit(&parts);
    return count;
}

/* --- the ring --------------------------------------------------------------------------------- */

void spread_build_ring(const struct spread *spread, struct ring *ring,
                       const struct ring_member *members, uint32_t member_count,
                       uint32_t partition_count, uint32_t vnodes, uint32_t replicas) {
    if (spread->count == 0 || member_count == 0) {
        ring_build(ring, members, member_count, partition_count, vnodes, replicas);
        return;
    }
    struct parts parts;
    struct part *positions[RING_LIST_MAX];
    parts_init(&parts, members, member_count);
    uint32_t size = deal(spread, &parts, ring_list_size(replicas), positions);
    for (uint32_t i = 0; i < parts.count; i++) {
        struct part *part = &parts.list[i];
        ring_build(&part->ring, part->members, part->member_count, partition_count, vnodes,
                   replicas);
    }
    ring_deinit(ring);
    *ring = (struct ring){.partition_count = partition_count,
                          .member_count = member_count,
                          .list_size = size,
                          .owners = size};
    ring->preference =
        memory_allocate_zeroed((size_t)partition_count * size, sizeof *ring->preference);
    for (uint32_t partition = 0; partition < partition_count; partition++) {
        for (uint32_t i = 0; i < parts.count; i++)
            parts.list[i].wanted = 0;
        for (uint32_t i = 0; i < size; i++) {
            struct part *part = positions[i];
            const uint16_t *list = ring_preference(&part->ring, (uint16_t)partition);
            ring->preference[(size_t)partition * size + i] = part->indexes[list[part->wanted++]];
        }
    }
    parts_deinit(&parts);
}

/* --- the placement ---------------------------------------------------------------------------- */

/* What one data centre had of the former lists. They may have had unequally many members there:
 * then an unknown one, whom nobody replaces, fills them up. */
static void take_lists(const struct owners *former, const uint16_t *indexes, struct owners *own) {
    uint32_t most = 0, least = former->copies;
    for (uint32_t partition = 0; partition < own->partition_count; partition++) {
        uint16_t *list = own->lists + (size_t)partition * own->copies;
        const uint16_t *all = placement_owners(former, partition);
        uint32_t count = 0;
        for (uint32_t i = 0; i < former->copies; i++) {
            if (indexes[all[i]] != NOBODY)
                list[count++] = indexes[all[i]];
        }
        for (uint32_t i = count; i < former->copies; i++)
            list[i] = (uint16_t)own->member_count;
        most = count > most ? count : most;
        least = count < least ? count : least;
    }
    for (uint32_t partition = 1; partition < own->partition_count; partition++)
        memmove(own->lists + (size_t)partition * most, own->lists + (size_t)partition * own->copies,
                most * sizeof *own->lists);
    own->copies = most;
    own->member_count += least < most;
}

/* `members` has room for one more than there were. */
static struct owners take_former(const struct part *part, const struct owners *former,
                                 struct ring_member *members) {
    struct owners own = {
        .members = members, .partition_count = former->partition_count, .copies = former->copies};
    uint16_t *indexes = memory_allocate(former->member_count * sizeof *indexes);
    for (uint32_t i = 0; i < former->member_count; i++) {
        bool is_here = former->members[i].datacentre == part->centre;
        indexes[i] = is_here ? (uint16_t)own.member_count : (uint16_t)NOBODY;
        if (is_here)
            members[own.member_count++] = former->members[i];
    }
    own.lists = memory_allocate((size_t)own.partition_count * own.copies * sizeof *own.lists);
    take_lists(former, indexes, &own);
    memory_release(indexes);
    return own;
}

static void decide_part(struct part *part, uint32_t partition_count, const struct owners *former) {
    struct owners own = {0};
    struct ring_member *members = NULL;
    if (part->wanted == 0)
        return;
    if (former != NULL) {
        members = memory_allocate_zeroed(former->member_count + 1, sizeof *members);
        own = take_former(part, former, members);
    }
    placement_decide(&part->owners, part->members, part->member_count, partition_count,
                     part->wanted, own.copies == 0 ? NULL : &own);
    memory_release(own.lists);
    memory_release(members);
}

void spread_decide(const struct spread *spread, struct owners *owners,
                   const struct ring_member *members, uint32_t member_count,
                   uint32_t partition_count, uint32_t copies, const struct owners *former) {
    if (spread->count == 0) {
        placement_decide(owners, members, member_count, partition_count, copies, former);
        return;
    }
    CHECK(copies <= PLACEMENT_COPIES_MAX);
    struct parts parts;
    struct part *positions[PLACEMENT_COPIES_MAX];
    parts_init(&parts, members, member_count);
    uint32_t count = deal(spread, &parts, copies, positions);
    for (uint32_t i = 0; i < parts.count; i++)
        decide_part(&parts.list[i], partition_count, former);
    *owners = (struct owners){.members = members,
                              .member_count = member_count,
                              .partition_count = partition_count,
                              .copies = count};
    owners->lists = memory_allocate_zeroed((size_t)partition_count * count, sizeof *owners->lists);
    for (uint32_t partition = 0; partition < partition_count; partition++) {
        for (uint32_t i = 0; i < parts.count; i++)
            parts.list[i].wanted = 0;
        for (uint32_t i = 0; i < count; i++) {
            struct part *part = positions[i];
            const uint16_t *list = placement_owners(&part->owners, partition);
            owners->lists[(size_t)partition * count + i] = part->indexes[list[part->wanted++]];
        }
    }
    parts_deinit(&parts);
}
