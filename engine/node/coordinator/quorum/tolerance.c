#include "engine/node/coordinator/quorum/tolerance.h"

#include "engine/base/memory.h"
#include "engine/node/coordinator/quorum/smallest_cut.h"
#include "engine/node/core/partition_owners.h"
#include "engine/placement/key_places.h"

/* Where clients ask: a member of one data centre, and the unit whose loss leaves none there. */
struct site {
    uint32_t member, last_unit;
};
enum { UNIT_NONE = RING_MEMBERS_MAX };

/* One keyspace in one cluster, and what fails. */
struct question {
    const struct copies *copies;
    enum failure_unit unit;
    struct keyspace keyspace;
    uint8_t n; /* of a partition that stays */
    struct ring ring; /* with the keyspace's owners first */
    struct moving moving;
    struct site *sites;
    uint32_t site_count;
    const uint8_t *incomplete; /* copies_incomplete_of() */
};

static uint8_t least(uint32_t left, uint32_t right) {
    return (uint8_t)(left < right ? left : right);
}

static uint32_t unit_of(const struct question *question, uint32_t member) {
    return question->copies->members[member].units[question->unit];
}

static uint8_t range_of(const struct question *question, uint32_t partition, uint32_t member) {
    size_t at = (size_t)partition * question->copies->member_count + member;
    return question->incomplete == NULL ? 0 : question->incomplete[at];
}

/* --- reads and writes: too few are left ------------------------------------------------------- */

/* A leaving node may go with its hints, and one that has just come can be removed at once. */
static bool is_fallback(const struct copies *copies, uint32_t member) {
    const struct map_member *in_map = copies->map == NULL ? NULL : &copies->map->members[member];
    return copies->members[member].takes_hints &&
           (in_map == NULL || !(map_member_leaves(in_map) || map_member_is_absent(in_map)));
}

static struct list_states states_of(const struct question *question, const struct quorum *quorum,
                                    uint32_t was) {
    const struct copies *copies = question->copies;
    struct list_states states = {.moves = moving_list_of(&question->moving, quorum->partition, 0) !=
                                          NULL,
                                 .lacks_floor = true};
    for (uint32_t i = 0; i < quorum->list_size; i++) {
        uint32_t member = quorum->list[i], place = 1U << i;
        const struct copies_member *state = &copies->members[member];
        if (!state->serves)
            continue;
        bool is_held = (*copies_lack(copies, quorum->partition, member) & COPY_NOT_HELD) == 0;
        bool takes_writes = state->takes_writes;
        if (question->keyspace.config.linearizable) {
            /* A next replica votes before it is filled. */
            bool votes =
                (range_of(question, quorum->partition, member) & COPY_IS_INCOMPLETE) == 0 &&
                (is_held || (was & place) == 0);
            is_held &= votes;
            takes_writes &= votes;
        }
        states.serving |= place;
        states.in_sync |= is_held ? place : 0;
        states.writable |= takes_writes ? place : 0;
        states.keepers |= state->takes_writes && is_fallback(copies, member) ? place : 0;
        states.lacks_floor &= i >= quorum->n || state->lacks_floor;
    }
    return states;
}

static struct failure_groups groups_of(const struct question *question,
                                       const struct quorum *quorum) {
    struct failure_groups groups = {0};
    for (uint32_t i = 0; i < quorum->list_size; i++) {
        uint32_t unit = unit_of(question, quorum->list[i]);
        groups.with[i] = 1U << i;
        /* A list has each node once. */
        for (uint32_t j = 0; question->unit != FAILS_NODE && j < quorum->list_size; j++)
            groups.with[i] |= (uint32_t)(unit_of(question, quorum->list[j]) == unit) << j;
    }
    return groups;
}

static struct tolerance name_cut(const struct question *question, const struct quorum *quorum,
                                 const struct failure_groups *groups, struct cut cut) {
    struct tolerance found = {0};
    for (uint32_t i = 0; cut.places >> i != 0; i++) {
        if (!quorum_has(cut.places, i))
            continue;
        found.units[found.failures++] = unit_of(question, quorum->list[i]);
        cut.places &= ~groups->with[i];
    }
    CHECK(found.failures == cut.failures);
    return found;
}

static uint32_t find_given_up(const struct map_contents *map, const struct quorum *quorum) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(map->members[quorum->list[i]].standing == STANDING_LOST) << i;
    return places;
}

static struct tolerance of_plan(const struct question *question, const struct placement *place,
                                const struct quorum_site *where, uint32_t last_unit,
                                enum loss loss) {
    const struct copies *copies = question->copies;
    struct quorum quorum;
    bool fits = quorum_plan(&quorum, where, place, &QUORUMS_OF_KEYSPACE);
    CHECK(fits);
    if (keyspace_is_in_changeover(place->keyspace))
        quorum_add_witnesses(&quorum, find_given_up(copies->map, &quorum));
    struct list_states states = states_of(question, &quorum, place->was);
    struct failure_groups groups = groups_of(question, &quorum);
    struct quorum_needs needs;
    if (loss == LOSES_READS)
        quorum_needs_of_read(&needs, &quorum, &states);
    else
        quorum_needs_of_write(&needs, &quorum, &states);
    /* Without any owner the keys have stopped, whether or not a client is left. */
    struct cut cut = CUT_NONE;
    struct quorum_need any = {.count = 1, .owners = quorum_owners(&quorum), .able = states.serving};
    smallest_cut_lower(&cut, &quorum, &groups, &any);
    for (uint32_t i = 0; i < quorum.list_size; i++)
        groups.spared |= (uint32_t)(unit_of(question, quorum.list[i]) == last_unit) << i;
    for (uint32_t i = 0; i < needs.count; i++)
        smallest_cut_lower(&cut, &quorum, &groups, &needs.items[i]);
    return name_cut(question, &quorum, &groups, cut);
}

static void add_failures(struct tolerance *all, const struct tolerance *more) {
    for (uint32_t i = 0; i < more->failures; i++) {
        uint32_t at = 0;
        while (at < all->failures && all->units[at] != more->units[i])
            at++;
        if (at == all->failures)
            all->units[all->failures++] = more->units[i];
    }
}

static bool is_first_in_its_centre(const struct copies *copies, const struct placement *place,
                                   uint32_t at) {
    uint32_t first = 0;
    while (copies->members[place->list[first]].units[FAILS_DATACENTRE] !=
           copies->members[place->list[at]].units[FAILS_DATACENTRE])
        first++;
    return first == at;
}

/* A site without replicas stops only once every data centre that it can turn to has. Fewer failures
 * may do that if they are shared, but those also stop a site with replicas. */
static struct tolerance at_site(const struct question *question, const struct placement *place,
                                struct site site, enum loss loss) {
    const struct copies *copies = question->copies;
    struct quorum_site where = {
        .members = copies->configs, .self = site.member, .is_joint = copies->phase == MOVING_JOINT};
    if (!quorum_needs_centre(&where, place))
        return of_plan(question, place, &where, site.last_unit, loss);
    struct tolerance all = {0};
    for (uint32_t i = 0; i < place->replicas; i++) {
        if (!is_first_in_its_centre(copies, place, i))
            continue;
        where.elsewhere = &copies->configs[place->list[i]];
        struct tolerance found = of_plan(question, place, &where, site.last_unit, loss);
        add_failures(&all, &found);
    }
    return all;
}

static struct tolerance of_requests(const struct question *question, const struct placement *place,
                                    enum loss loss) {
    struct tolerance worst = {.failures = question->site_count == 0 ? 0 : UINT32_MAX};
    for (uint32_t i = 0; i < question->site_count; i++) {
        struct tolerance found = at_site(question, place, question->sites[i], loss);
        worst = found.failures < worst.failures ? found : worst;
    }
    return worst;
}

/* --- data: no complete copy is left ----------------------------------------------------------- */

/* Members that fail together. */
struct group {
    uint32_t unit;
    uint32_t owners; /* a bit for each owner whose copy needs one of them */
};

/* How a set of owners was first reached: from a smaller one, by the loss of one more group. */
struct step {
    bool is_reached;
    uint16_t group;
    uint32_t before;
};

struct data_search {
    struct group *groups; /* room for one for each member */
    uint32_t count;
    struct step *steps; /* by set of owners */
    uint32_t *sets;     /* that were reached, in this order */
    bool *awaits_hints; /* by member */
};

static struct group *group_of(struct data_search *search, uint32_t unit) {
    for (uint32_t i = 0; i < search->count; i++) {
        if (search->groups[i].unit == unit)
            return &search->groups[i];
    }
    search->groups[search->count] = (struct group){.unit = unit};
    return &search->groups[search->count++];
}

static void add_hints(const struct question *question, uint16_t owner, uint32_t bit,
                      struct data_search *search) {
    const struct copies *copies = question->copies;
    for (uint32_t keeper = 0; search->awaits_hints[owner] && keeper < copies->member_count;
         keeper++) {
        if (copies->keeps_hints[(size_t)keeper * copies->member_count + owner])
            group_of(search, unit_of(question, keeper))->owners |= bit;
    }
}

/* The fewest groups that take its copy from each owner, by a breadth-first search over sets of
 * owners. Some group must take the first owner that is left, so only those are tried. */
static struct tolerance take_all(const struct data_search *search, uint32_t all) {
    struct step *steps = search->steps;
    uint32_t reached = 1;
    search->sets[0] = 0;
    steps[0].is_reached = true;
    for (uint32_t next = 0; !steps[all].is_reached; next++) {
        uint32_t set = search->sets[next], first_left = ~set & (set + 1);
        for (uint32_t i = 0; i < search->count; i++) {
            uint32_t more = set | search->groups[i].owners;
            if ((more & first_left) == 0 || steps[more].is_reached)
                continue;
            steps[more] = (struct step){.is_reached = true, .group = (uint16_t)i, .before = set};
            search->sets[reached++] = more;
        }
    }
    struct tolerance found = {0};
    for (uint32_t set = all; set != 0; set = steps[set].before)
        found.units[found.failures++] = search->groups[steps[set].group].unit;
    for (uint32_t i = 0; i < reached; i++)
        steps[search->sets[i]].is_reached = false;
    return found;
}

static struct tolerance of_data(const struct question *question, const struct placement *place,
                                struct data_search *search) {
    const struct copies *copies = question->copies;
    uint32_t all = 0;
    search->count = 0;
    for (uint32_t i = 0; i < place->replicas; i++) {
        uint16_t owner = place->list[i];
        /* Once its loss is reported, a copy has all that is left. */
        if (!copies->members[owner].has_disk ||
            *copies_lack(copies, place->partition, owner) != 0 ||
            (range_of(question, place->partition, owner) & ~COPY_IS_HOPELESS) == COPY_IS_INCOMPLETE)
            continue;
        uint32_t bit = all + 1; /* the next free one */
        all |= bit;
        group_of(search, unit_of(question, owner))->owners |= bit;
        add_hints(question, owner, bit, search);
    }
    return take_all(search, all);
}

static void data_search_init(struct data_search *search, const struct question *question) {
    const struct copies *copies = question->copies;
    uint8_t before = question->keyspace.before.n, after = question->keyspace.after.n;
    size_t sets = (size_t)1 << least(before > after ? before : after, REPLICAS_MAX);
    *search = (struct data_search){
        .groups = memory_allocate_zeroed(copies->member_count, sizeof *search->groups),
        .steps = memory_allocate_zeroed(sets, sizeof *search->steps),
        .sets = memory_allocate_zeroed(sets, sizeof *search->sets),
        .awaits_hints = memory_allocate_zeroed(copies->member_count, sizeof(bool))};
    for (size_t keeper = 0; keeper < copies->member_count; keeper++) {
        for (uint32_t i = 0; i < copies->member_count; i++)
            search->awaits_hints[i] |= copies->keeps_hints[keeper * copies->member_count + i];
    }
}

static void data_search_deinit(struct data_search *search) {
    memory_release(search->groups);
    memory_release(search->steps);
    memory_release(search->sets);
    memory_release(search->awaits_hints);
}

/* --- the question ----------------------------------------------------------------------------- */

/* All are of one class here, because only one is looked at. */
static struct keyspace keyspace_in(const struct copies *copies,
                                   const struct keyspace_config *config) {
    const struct map_contents *map = copies->map;
    if (map == NULL)
        return (struct keyspace){.config = *config, .before = *config, .after = *config};
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    struct keyspace keyspace = {
        .before = *map_keyspace_at(map->keyspaces, map->keyspace_count, keyspace_scope(config)),
        .after = *map_keyspace_at(targets, count, keyspace_scope(config))};
    keyspace.config = keyspace_config_in_change(&keyspace.before, &keyspace.after, map->is_joint);
    return keyspace;
}

/* Unless the keyspace names data centres, all sites plan the same quorums. */
static void find_sites(struct question *question) {
    const struct copies *copies = question->copies;
    bool has_centres =
        question->keyspace.before.centres.count > 0 || question->keyspace.after.centres.count > 0;
    question->sites = memory_allocate(copies->member_count * sizeof *question->sites);
    for (uint32_t member = 0; member < copies->member_count; member++) {
        if (!copies->members[member].serves)
            continue;
        uint32_t centre = copies->members[member].units[FAILS_DATACENTRE], i = 0;
        while (has_centres && i < question->site_count &&
               copies->members[question->sites[i].member].units[FAILS_DATACENTRE] != centre)
            i++;
        uint32_t unit =
            has_centres && question->unit >= FAILS_RACK ? unit_of(question, member) : UNIT_NONE;
        if (i == question->site_count)
            question->sites[question->site_count++] = (struct site){member, unit};
        else if (question->sites[i].last_unit != unit)
            question->sites[i].last_unit = UNIT_NONE;
    }
}

static void question_init(struct question *question, const struct copies *copies,
                          const struct keyspace_config *keyspace, enum failure_unit unit) {
    *question = (struct question){
        .copies = copies, .unit = unit, .keyspace = keyspace_in(copies, keyspace)};
    question->incomplete = copies_incomplete_of(copies, keyspace_scope(keyspace));
    question->n = least(question->keyspace.before.n, copies->ring.owners);
    struct key_class classes[KEY_CLASS_PLACES] = {
        {question->n, least(question->keyspace.after.n, copies->ring.list_size),
         question->keyspace.before.places, question->keyspace.after.places}};
    key_places_build_ring(key_places(&question->keyspace.before), &copies->ring, &question->ring);
    moving_take(&question->moving, copies->phase, copies->moves, classes, &copies->ring,
                copies->configs);
    find_sites(question);
}

static void question_deinit(struct question *question) {
    moving_deinit(&question->moving);
    ring_deinit(&question->ring);
    memory_release(question->sites);
}

static struct placement place_of(const struct question *question, uint32_t partition) {
    return partition_owners(&question->ring, &question->moving, &question->keyspace, question->n,
                            (uint16_t)partition);
}

struct tolerance tolerance_of(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum failure_unit unit, enum loss loss) {
    struct question question;
    struct data_search search = {0};
    question_init(&question, copies, keyspace, unit);
    if (loss == LOSES_COPIES)
        data_search_init(&search, &question);
    struct tolerance worst = {.failures = UINT32_MAX};
    for (uint32_t partition = 0; partition < copies->ring.partition_count; partition++) {
        struct placement place = place_of(&question, partition);
        struct tolerance found = loss == LOSES_COPIES ? of_data(&question, &place, &search)
                                                      : of_requests(&question, &place, loss);
        if (found.failures < worst.failures)
            worst = found;
        worst.partitions += found.failures == worst.failures;
    }
    data_search_deinit(&search);
    question_deinit(&question);
    return worst;
}

uint32_t tolerance_stopped_at(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum loss loss, uint32_t member) {
    CHECK(loss != LOSES_COPIES && copies->members[member].serves);
    struct question question;
    question_init(&question, copies, keyspace, FAILS_NODE);
    uint32_t stopped = 0;
    for (uint32_t partition = 0; partition < copies->ring.partition_count; partition++) {
        struct placement place = place_of(&question, partition);
        stopped += at_site(&question, &place, (struct site){member, UNIT_NONE}, loss).failures == 0;
    }
    question_deinit(&question);
    return stopped;
}

/* The places of a next keyspace mean nothing in the present lists. */
static void put_next_owners_first(const struct map_contents *map, struct ring *ring) {
    for (uint32_t partition = 0; partition < ring->partition_count; partition++) {
        const struct map_owners *next = map_partition_target(&map->partitions[partition]);
        uint16_t *list = ring->preference + (size_t)partition * ring->list_size;
        for (uint32_t i = 0; i < next->count && i < ring->list_size; i++) {
            uint32_t at = i;
            while (at + 1 < ring->list_size && list[at] != next->members[i])
                at++;
            memmove(list + i + 1, list + i, (at - i) * sizeof *list);
            list[i] = next->members[i];
        }
    }
}

uint32_t tolerance_at_best(const struct copies *copies, const struct keyspace_config *keyspace,
                           enum loss loss) {
    const struct ring *ring = &copies->ring;
    struct copies whole;
    copies_init(&whole, copies->configs, copies->member_count, ring->partition_count,
                ring->list_size);
    memcpy(whole.ring.preference, ring->preference,
           (size_t)ring->partition_count * ring->list_size * sizeof *ring->preference);
    for (uint32_t i = 0; i < whole.member_count; i++) {
        struct copies_member *member = &whole.members[i];
        member->serves = member->takes_writes = member->takes_hints = member->has_disk = true;
    }
    struct keyspace target = keyspace_in(copies, keyspace);
    if (target.before.places != target.after.places)
        put_next_owners_first(copies->map, &whole.ring);
    uint32_t failures = tolerance_of(&whole, &target.after, FAILS_NODE, loss).failures;
    copies_deinit(&whole);
    return failures;
}
