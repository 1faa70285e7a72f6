#include "server/plan/tolerance.h"

#include <stdlib.h>
#include <string.h>

/* The quorums of a keyspace, as far as there are hosts. */
struct needs {
    uint32_t n;
    uint32_t readers; /* owners that hold the partition */
    uint32_t owners;  /* that take a write */
    uint32_t takers;  /* of a write, stand-ins included */
    bool has_stand_ins;
    enum quorum_place r_place, w_place;
};

/* Members of one partition that fail together. */
struct group {
    uint32_t unit;
    uint32_t count;  /* how many they are */
    uint32_t owners; /* a bit for each owner whose copy needs one of them */
};

/* How a set of owners was first reached: from a smaller one, by the loss of one more group. */
struct step {
    bool is_reached;
    uint16_t group;
    uint32_t before;
};

struct groups {
    struct group *items; /* room for one for each member */
    uint32_t count;
    /* For the loss of data: */
    struct step *steps; /* by set of owners */
    uint32_t *sets;     /* that were reached, in this order */
    bool *awaits_hints; /* by member */
};

static uint32_t least(uint32_t left, uint32_t right) {
    return left < right ? left : right;
}

static uint32_t most(uint32_t left, uint32_t right) {
    return left > right ? left : right;
}

static struct needs needs_of(const struct copies *copies, const struct keyspace_config *keyspace) {
    uint32_t n = least(keyspace->n, copies->list_size);
    uint32_t r = least(keyspace->r, n), w = least(keyspace->w, n);
    bool repairs_first = keyspace->strict && r + w > n;
    struct needs needs = {
        .n = n,
        .readers = most(most(r, least(keyspace->pr, n)), repairs_first ? w : 0),
        .owners = most(1, least(keyspace->pw, n)),
        .takers = most(w, least(keyspace->dw, n)),
        .has_stand_ins = keyspace->sloppy,
        .r_place = keyspace->r_place,
        .w_place = keyspace->w_place,
    };
    return needs;
}

static struct group *group_of(struct groups *groups, uint32_t unit) {
    for (uint32_t i = 0; i < groups->count; i++) {
        if (groups->items[i].unit == unit)
            return &groups->items[i];
    }
    groups->items[groups->count] = (struct group){.unit = unit};
    return &groups->items[groups->count++];
}

/* --- reads and writes: too few are left ------------------------------------------------------- */

/* The fewest groups whose loss leaves less than `needed` of all. The largest ones do it. */
static struct tolerance leave_less_than(struct groups *groups, uint32_t needed) {
    struct tolerance found = {0};
    uint32_t left = 0;
    for (uint32_t i = 0; i < groups->count; i++)
        left += groups->items[i].count;
    while (left >= needed) {
        struct group *largest = &groups->items[0];
        for (uint32_t i = 1; i < groups->count; i++) {
            if (groups->items[i].count > largest->count)
                largest = &groups->items[i];
        }
        found.units[found.failures++] = largest->unit;
        left -= largest->count;
        largest->count = 0;
    }
    return found;
}

static struct tolerance lesser(struct tolerance left, struct tolerance right) {
    return left.failures <= right.failures ? left : right;
}

/* Whether the first `place` of the list are all in other data centres than the one there. */
static bool is_first_there(const struct copies *copies, const uint16_t *list, uint32_t place) {
    uint32_t centre = copies->members[list[place]].units[FAILS_DATACENTRE];
    for (uint32_t i = 0; i < place; i++) {
        if (copies->members[list[i]].units[FAILS_DATACENTRE] == centre)
            return false;
    }
    return true;
}

/* What leaves less than most of the owners in this data centre. Of a write, stand-ins count. */
static struct tolerance of_centre(const struct copies *copies, const struct needs *needs,
                                  uint32_t partition, uint32_t centre, bool reads,
                                  enum failure_unit unit, struct groups *groups) {
    size_t first = (size_t)partition * copies->list_size;
    uint32_t size = reads || !needs->has_stand_ins ? needs->n : copies->list_size, owners = 0;
    groups->count = 0;
    for (uint32_t i = 0; i < size; i++) {
        const struct copies_member *member = &copies->members[copies->preference[first + i]];
        if (member->units[FAILS_DATACENTRE] != centre)
            continue;
        owners += i < needs->n;
        if (member->serves && (reads ? copies->holds[first + i] : member->takes_writes))
            group_of(groups, member->units[unit])->count++;
    }
    return leave_less_than(groups, most_of(owners));
}

/* The worst data centre. */
static struct tolerance of_centres(const struct copies *copies, const struct needs *needs,
                                   uint32_t partition, bool reads, enum failure_unit unit,
                                   struct groups *groups) {
    enum quorum_place place = reads ? needs->r_place : needs->w_place;
    struct tolerance worst = {.failures = UINT32_MAX};
    const uint16_t *list = copies->preference + (size_t)partition * copies->list_size;
    if (place == QUORUM_ANYWHERE)
        return worst;
    for (uint32_t i = 0; i < needs->n; i++) {
        uint32_t centre = copies->members[list[i]].units[FAILS_DATACENTRE];
        if (!is_first_there(copies, list, i))
            continue;
        struct tolerance found = of_centre(copies, needs, partition, centre, reads, unit, groups);
        /* Nobody asks there, or would. */
        bool fails_whole = groups->count == 0 || (unit >= FAILS_RACK && groups->count == 1);
        if (place == QUORUM_EACH || !fails_whole)
            worst = lesser(worst, found);
    }
    return worst;
}

static struct tolerance of_reads(const struct copies *copies, const struct needs *needs,
                                 uint32_t partition, enum failure_unit unit,
                                 struct groups *groups) {
    struct tolerance there = of_centres(copies, needs, partition, true, unit, groups);
    groups->count = 0;
    for (uint32_t i = 0; i < needs->n; i++) {
        size_t place = (size_t)partition * copies->list_size + i;
        const struct copies_member *member = &copies->members[copies->preference[place]];
        if (member->serves && copies->holds[place])
            group_of(groups, member->units[unit])->count++;
    }
    return lesser(leave_less_than(groups, needs->readers), there);
}

/* Of the first `count` of the preference list. */
static struct tolerance of_takers(const struct copies *copies, uint32_t partition, uint32_t count,
                                  uint32_t needed, enum failure_unit unit, struct groups *groups) {
    groups->count = 0;
    for (uint32_t i = 0; i < count; i++) {
        size_t place = (size_t)partition * copies->list_size + i;
        const struct copies_member *member = &copies->members[copies->preference[place]];
        if (member->serves && member->takes_writes)
            group_of(groups, member->units[unit])->count++;
    }
    return leave_less_than(groups, needed);
}

static bool owners_lack_floor(const struct copies *copies, uint32_t partition, uint32_t n) {
    bool any_serves = false;
    for (uint32_t i = 0; i < n; i++) {
        size_t place = (size_t)partition * copies->list_size + i;
        const struct copies_member *member = &copies->members[copies->preference[place]];
        if (member->serves && !member->lacks_floor)
            return false;
        any_serves |= member->serves;
    }
    return any_serves;
}

static struct tolerance of_writes(const struct copies *copies, const struct needs *needs,
                                  uint32_t partition, enum failure_unit unit,
                                  struct groups *groups) {
    uint32_t needed = owners_lack_floor(copies, partition, needs->n) ? needs->n : needs->owners;
    struct tolerance owners = of_takers(copies, partition, needs->n, needed, unit, groups);
    struct tolerance takers =
        of_takers(copies, partition, needs->has_stand_ins ? copies->list_size : needs->n,
                  needs->takers, unit, groups);
    return lesser(lesser(takers, owners),
                  of_centres(copies, needs, partition, false, unit, groups));
}

/* --- data: no complete copy is left ----------------------------------------------------------- */

static void add_hints(const struct copies *copies, uint16_t owner, uint32_t bit,
                      enum failure_unit unit, struct groups *groups) {
    for (uint32_t keeper = 0; groups->awaits_hints[owner] && keeper < copies->member_count;
         keeper++) {
        if (copies->keeps_hints[(size_t)keeper * copies->member_count + owner])
            group_of(groups, copies->members[keeper].units[unit])->owners |= bit;
    }
}

/* The fewest groups that take its copy from each owner, by a breadth-first search over sets of
 * owners. Some group must take the first owner that is left, so only those are tried. */
static struct tolerance take_all(const struct groups *groups, uint32_t all) {
    struct step *steps = groups->steps;
    uint32_t reached = 1;
    groups->sets[0] = 0;
    steps[0].is_reached = true;
    for (uint32_t next = 0; !steps[all].is_reached; next++) {
        uint32_t set = groups->sets[next], first_left = ~set & (set + 1);
        for (uint32_t i = 0; i < groups->count; i++) {
            uint32_t more = set | groups->items[i].owners;
            if ((more & first_left) == 0 || steps[more].is_reached)
                continue;
            steps[more] = (struct step){.is_reached = true, .group = (uint16_t)i, .before = set};
            groups->sets[reached++] = more;
        }
    }
    struct tolerance found = {0};
    for (uint32_t set = all; set != 0; set = steps[set].before)
        found.units[found.failures++] = groups->items[steps[set].group].unit;
    for (uint32_t i = 0; i < reached; i++)
        steps[groups->sets[i]].is_reached = false;
    return found;
}

static struct tolerance of_data(const struct copies *copies, const struct needs *needs,
                                uint32_t partition, enum failure_unit unit, struct groups *groups) {
    uint32_t all = 0;
    groups->count = 0;
    for (uint32_t i = 0; i < needs->n; i++) {
        size_t place = (size_t)partition * copies->list_size + i;
        uint16_t owner = copies->preference[place];
        if (!copies->members[owner].has_disk || !copies->is_complete[place])
            continue;
        uint32_t bit = all + 1; /* the next free one */
        all |= bit;
        group_of(groups, copies->members[owner].units[unit])->owners |= bit;
        add_hints(copies, owner, bit, unit, groups);
    }
    return take_all(groups, all);
}

static void prepare_for_data(const struct copies *copies, uint32_t n, struct groups *groups) {
    groups->steps = calloc((size_t)1 << n, sizeof *groups->steps);
    groups->sets = calloc((size_t)1 << n, sizeof *groups->sets);
    groups->awaits_hints = calloc(copies->member_count, sizeof *groups->awaits_hints);
    CHECK(groups->steps != NULL && groups->sets != NULL && groups->awaits_hints != NULL);
    for (size_t keeper = 0; keeper < copies->member_count; keeper++) {
        for (uint32_t i = 0; i < copies->member_count; i++)
            groups->awaits_hints[i] |= copies->keeps_hints[keeper * copies->member_count + i];
    }
}

struct tolerance tolerance_of(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum failure_unit unit, enum loss loss) {
    struct needs needs = needs_of(copies, keyspace);
    struct groups groups = {.items = calloc(copies->member_count, sizeof *groups.items)};
    CHECK(groups.items != NULL);
    if (loss == LOSES_DATA)
        prepare_for_data(copies, needs.n, &groups);
    struct tolerance worst = {.failures = UINT32_MAX};
    for (uint32_t partition = 0; partition < copies->partition_count; partition++) {
        struct tolerance found =
            loss == LOSES_READS    ? of_reads(copies, &needs, partition, unit, &groups)
            : loss == LOSES_WRITES ? of_writes(copies, &needs, partition, unit, &groups)
                                   : of_data(copies, &needs, partition, unit, &groups);
        if (found.failures < worst.failures)
            worst = found;
        worst.partitions += found.failures == worst.failures;
    }
    free(groups.items);
    free(groups.steps);
    free(groups.sets);
    free(groups.awaits_hints);
    return worst;
}
