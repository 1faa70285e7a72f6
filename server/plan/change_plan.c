#include "server/plan/change_plan.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/change_keyspace.h"
#include "server/plan/unused_centre.h"
#include "server/text/quoting.h"

#include <stdlib.h>
#include <string.h>

/* --- what is staged, in words ----------------------------------------------------------------- */

void change_plan_describe(const struct map_contents *map, struct buffer *to) {
    for (uint32_t i = 0; i < map->staged_count; i++) {
        map_describe_change(&map->staged[i], to);
        text_append(to, "\n");
    }
}

uint32_t change_partitions_moving(const struct map_contents *map) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->partition_count; i++)
        count += map->partitions[i].next.count > 0;
    return count;
}

/* --- the map after a commit ------------------------------------------------------------------- */

/* Moves that are about to end, have ended. */
static struct cluster_map *finish(const struct cluster_map *map, struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    uint16_t *moving = memory_allocate(now->partition_count * sizeof *moving);
    uint32_t count = 0;
    for (uint32_t i = 0; i < now->partition_count; i++) {
        if (now->partitions[i].next.count > 0)
            moving[count++] = (uint16_t)i;
    }
    struct cluster_map *next = cluster_map_finish(map, moving, count, problem);
    memory_release(moving);
    return next;
}

static struct cluster_map *commit(const struct cluster_map *map, struct buffer *problem) {
    if (cluster_map_contents(map)->staged_count == 0)
        return cluster_map_decode(cluster_map_bytes(map), problem);
    if (cluster_map_may_commit(map))
        return cluster_map_commit(map, problem);
    struct cluster_map *finished = finish(map, problem);
    struct cluster_map *next = finished == NULL ? NULL : cluster_map_commit(finished, problem);
    cluster_map_destroy(finished);
    return next;
}

/* --- members ---------------------------------------------------------------------------------- */

struct plan_member *change_plan_member(struct change_plan *plan, struct bytes name) {
    for (uint32_t i = 0; i < plan->member_count; i++) {
        if (bytes_equal(plan->members[i].member->name, name))
            return &plan->members[i];
    }
    return NULL;
}

int change_compare_names(struct bytes left, struct bytes right) {
    char first[MAP_NAME_MAX + 1] = "", second[MAP_NAME_MAX + 1] = "";
    memcpy(first, left.data, left.size);
    memcpy(second, right.data, right.size);
    return strverscmp(first, second);
}

static int compare_members(const void *left, const void *right) {
    return change_compare_names(((const struct plan_member *)left)->member->name,
                                ((const struct plan_member *)right)->member->name);
}

static bool stands_alike(const struct map_member *left, const struct map_member *right) {
    return left->weight == right->weight && bytes_equal(left->host, right->host) &&
           bytes_equal(left->rack, right->rack) && bytes_equal(left->datacentre, right->datacentre);
}

static void list_members(struct change_plan *plan) {
    const struct map_contents *then = cluster_map_contents(plan->then);
    plan->members =
        memory_allocate_zeroed(plan->now->member_count + then->member_count, sizeof *plan->members);
    for (uint32_t i = 0; i < then->member_count; i++)
        plan->members[plan->member_count++] =
            (struct plan_member){.member = &then->members[i],
                                 .is_new = true,
                                 .leaves = map_member_leaves(&then->members[i])};
    for (uint32_t i = 0; i < plan->now->member_count; i++) {
        const struct map_member *member = &plan->now->members[i];
        struct plan_member *known = change_plan_member(plan, member->name);
        if (known != NULL) {
            known->is_new = member->standing == STANDING_JOINING;
            known->is_changed = !stands_alike(member, known->member);
        } else { /* it owned nothing yet, so it leaves at once */
            plan->members[plan->member_count++] =
                (struct plan_member){.member = member, .leaves = true};
        }
    }
    qsort(plan->members, plan->member_count, sizeof *plan->members, compare_members);
}

/* By their places in the map: where they stand in the list. */
static uint32_t *places_of(struct change_plan *plan, const struct map_contents *map) {
    uint32_t *places = memory_allocate(map->member_count * sizeof *places);
    for (uint32_t i = 0; i < map->member_count; i++)
        places[i] = (uint32_t)(change_plan_member(plan, map->members[i].name) - plan->members);
    return places;
}

/* Owners by their places in the plan's list. */
static struct map_owners in_plan(struct map_owners owners, const uint32_t *places) {
    for (uint32_t i = 0; i < owners.count; i++)
        owners.members[i] = (uint16_t)places[owners.members[i]];
    return owners;
}

static bool is_among(const struct map_owners *owners, uint32_t member) {
    for (uint32_t i = 0; i < owners->count; i++) {
        if (owners->members[i] == member)
            return true;
    }
    return false;
}

static bool any_is_near(const struct change_plan *plan, const struct map_owners *owners,
                        uint32_t member) {
    for (uint32_t i = 0; i < owners->count; i++) {
        if (bytes_equal(plan->members[owners->members[i]].member->datacentre,
                        plan->members[member].member->datacentre))
            return true;
    }
    return false;
}

/* One partition's owners for all keyspaces, and those that get keys of some keyspace. */
struct partition_move {
    struct map_owners before, after, getting;
};

static void count_keyspace(struct change_plan *plan, struct plan_keyspace *row,
                           struct partition_move *move) {
    const struct map_contents *now = plan->now;
    struct map_owners before =
        map_owners_of(&move->before, map_keyspace_at(now->keyspaces, now->keyspace_count,
                                                     keyspace_scope(row->keyspace)));
    struct map_owners after = map_owners_of(&move->after, row->keyspace);
    uint32_t so_far = row->to_get;
    for (uint32_t i = 0; i < after.count; i++) {
        uint16_t owner = after.members[i];
        if (is_among(&before, owner))
            continue;
        row->to_get++;
        row->crossing += !any_is_near(plan, &before, owner);
        if (!is_among(&move->getting, owner))
            move->getting.members[move->getting.count++] = owner;
        for (uint32_t j = 0; j < before.count; j++)
            plan->members[owner].gets_from[before.members[j]] = true;
    }
    row->partitions += row->to_get > so_far;
}

static void count_partition(struct change_plan *plan, struct partition_move *move) {
    for (uint32_t i = 0; i < plan->keyspace_count; i++)
        count_keyspace(plan, &plan->keyspaces[i], move);
    for (uint32_t i = 0; i < move->before.count; i++)
        plan->members[move->before.members[i]].copies_now++;
    for (uint32_t i = 0; i < move->after.count; i++)
        plan->members[move->after.members[i]].copies_then++;
    for (uint32_t i = 0; i < move->getting.count; i++)
        plan->members[move->getting.members[i]].to_get++;
    plan->copies_now += move->before.count;
    plan->copies_then += move->after.count;
    plan->to_get += move->getting.count;
}

static void count_copies(struct change_plan *plan) {
    const struct map_contents *now = plan->now, *then = cluster_map_contents(plan->then);
    uint32_t *places_now = places_of(plan, now), *places_then = places_of(plan, then);
    const struct keyspace_config *keyspaces = map_target_keyspaces(then, &plan->keyspace_count);
    for (uint32_t i = 0; i < plan->keyspace_count; i++)
        plan->keyspaces[i].keyspace = &keyspaces[i];
    for (uint32_t i = 0; i < now->partition_count; i++)
        count_partition(
            plan, &(struct partition_move){
                      .before = in_plan(now->partitions[i].owners, places_now),
                      .after = in_plan(*map_partition_target(&then->partitions[i]), places_then)});
    uint32_t moving = 0;
    for (uint32_t i = 0; i < plan->keyspace_count; i++) {
        if (plan->keyspaces[i].to_get > 0)
            plan->keyspaces[moving++] = plan->keyspaces[i];
    }
    plan->keyspace_count = moving;
    memory_release(places_now);
    memory_release(places_then);
}

/* --- warnings --------------------------------------------------------------------------------- */

enum unit { HOSTS, RACKS, DATACENTRES, UNITS };
static const char *const UNIT_NAMES[] = {"host", "rack", "data centre"};

static struct bytes unit_of(const struct map_member *member, enum unit unit) {
    return unit == HOSTS ? member->host : unit == RACKS ? member->rack : member->datacentre;
}

/* How many different ones the members that stay stand in. A rack belongs to its data centre. */
static uint32_t count_units(const struct map_contents *map, enum unit unit) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        bool is_first = !map_member_leaves(member);
        for (uint32_t j = 0; j < i && is_first; j++) {
            const struct map_member *other = &map->members[j];
            is_first = map_member_leaves(other) ||
                       !bytes_equal(unit_of(member, unit), unit_of(other, unit)) ||
                       (unit == RACKS && !bytes_equal(member->datacentre, other->datacentre));
        }
        count += is_first;
    }
    return count;
}

static void warn(struct buffer *to, const struct keyspace_config *keyspace, enum unit unit,
                 uint32_t count) {
    text_append(to, "keyspace ");
    text_append_quoted(to, keyspace->name, MAP_TEXT_MAX);
    text_append(to, " keeps ");
    text_append_u64(to, keyspace->n);
    text_append(to, " copies of each key, but there will be only ");
    text_append_u64(to, count);
    text_append(to, " ");
    text_append(to, UNIT_NAMES[unit]);
    text_append(to, count == 1 ? "" : "s");
    text_append(to, unit == HOSTS ? ": some copies will be missing\n"
                                  : ": one failure may take several copies at once\n");
}

/* A cluster that never had as many racks as copies needs no reminder at each change, and a keyspace
 * that says how many copies each data centre has needs none of these. */
static void warn_of_places(struct change_plan *plan) {
    const struct map_contents *then = cluster_map_contents(plan->then);
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(then, &count);
    for (enum unit unit = HOSTS; unit < UNITS; unit++) {
        uint32_t before = count_units(plan->now, unit), after = count_units(then, unit);
        for (uint32_t i = 0; i < count; i++) {
            const struct keyspace_config *keyspace = &keyspaces[i];
            bool is_wanted = unit == DATACENTRES && keyspace->centres.count > 0;
            if (!is_wanted && after < keyspace->n && (unit == HOSTS || after < before))
                warn(&plan->warnings, keyspace, unit, after);
            if (unit == HOSTS)
                change_keyspace_warn_of_one_copy(keyspace, after, &plan->warnings);
        }
    }
}

static void warn_of_centres(struct change_plan *plan) {
    uint32_t count;
    const struct keyspace_config *keyspaces =
        map_target_keyspaces(cluster_map_contents(plan->then), &count);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        const struct plan_member *planned = &plan->members[i];
        struct bytes name = planned->member->name, centre = planned->member->datacentre;
        if (planned->leaves)
            continue;
        unused_centre_warn_of_none(keyspaces, count, name, centre, &plan->warnings);
        if ((planned->is_new || planned->is_changed) && planned->copies_then == 0)
            unused_centre_warn_of_other(keyspaces, count, name, centre, &plan->warnings);
    }
}

/* A partition is the least that a node can have more than another. */
static void warn_of_partitions(struct change_plan *plan) {
    enum { COPIES_MIN = 16 }; /* for each node: one more is then 6 % */
    uint32_t nodes = 0, partitions = plan->now->partition_count;
    for (uint32_t i = 0; i < plan->member_count; i++)
        nodes += !plan->members[i].leaves;
    bool all_have_all = plan->copies_then >= partitions * nodes;
    if (all_have_all || plan->copies_then >= COPIES_MIN * nodes)
        return;
    uint32_t each = plan->copies_then / nodes;
    append_format(&plan->warnings, "%u partitions are too few for %u nodes: ", partitions, nodes);
    if (each == 0)
        text_append(&plan->warnings, "some nodes hold nothing");
    else
        append_format(&plan->warnings, "a node holds about %u, and one more is %u %% more data",
                      each, 100 / each);
    text_append(&plan->warnings, ". Only a new cluster can have more: `dunlin init --grow-to`\n");
}

bool change_plan_make(struct change_plan *plan, const struct cluster_map *map,
                      struct buffer *problem) {
    *plan = (struct change_plan){.now = cluster_map_contents(map)};
    plan->then = commit(map, problem);
    if (plan->then == NULL)
        return false;
    plan->compares = cluster_map_contents(plan->then)->next_keyspace_count > 0;
    plan->moving = change_partitions_moving(cluster_map_contents(plan->then));
    list_members(plan);
    count_copies(plan);
    warn_of_places(plan);
    warn_of_centres(plan);
    warn_of_partitions(plan);
    change_keyspace_warn(plan->now, cluster_map_contents(plan->then), &plan->warnings);
    return true;
}

void change_plan_free(struct change_plan *plan) {
    cluster_map_destroy(plan->then);
    memory_release(plan->members);
    buffer_deinit(&plan->warnings);
}
