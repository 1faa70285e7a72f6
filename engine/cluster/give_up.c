#include "engine/cluster/give_up.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map_change.h"

void give_up_survey_deinit(struct give_up_survey *survey) {
    LIST_DEINIT(&survey->answering);
    LIST_DEINIT(&survey->unneeded);
}

static bool has_id(const uint64_t *ids, uint32_t count, uint64_t id) {
    for (uint32_t i = 0; i < count; i++) {
        if (ids[i] == id)
            return true;
    }
    return false;
}

/* A member that does not answer cannot say whether it still has its copies. */
static bool is_gone(const struct map_member *member, const struct give_up_survey *survey) {
    if (map_member_is_absent(member))
        return false;
    return member->standing == STANDING_LOST ||
           !has_id(survey->answering.items, survey->answering.count, member->id);
}

/* Of those with which a member can make a quorum. */
struct company {
    uint32_t gone;         /* the most, in any partition */
    enum move_reason risk; /* whatever the quorums, because a partition has few replicas */
};

static struct company among_replicas(const struct map_contents *map, const bool *gone,
                                     uint32_t member) {
    struct company most = {0};
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        uint32_t count = 0;
        bool is_among = false;
        for (uint32_t j = 0; j < owners->count; j++) {
            count += gone[owners->members[j]];
            is_among |= owners->members[j] == member;
        }
        if (!is_among)
            continue;
        most.gone = count > most.gone ? count : most.gone;
        if (count == owners->count)
            most.risk = MOVE_NEEDS_REPLICAS;
    }
    return most;
}

/* No quorum counts two members of one host. */
static uint32_t count_gone_hosts(const struct map_contents *map, const bool *gone) {
    uint32_t hosts = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        bool is_first = gone[i];
        for (uint32_t j = 0; j < i && is_first; j++)
            is_first = !gone[j] || !bytes_equal(map->members[j].host, map->members[i].host);
        hosts += is_first;
    }
    return hosts;
}

/* In a sloppy keyspace any member may keep a hint, also in place of a next replica. */
static struct company among_all(const struct map_contents *map, const bool *gone) {
    struct company all = {.gone = count_gone_hosts(map, gone)};
    uint32_t fewest = MAP_OWNERS_MAX;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_partition *partition = &map->partitions[i];
        fewest = min_u32(fewest, partition->owners.count);
        fewest = min_u32(fewest, map_partition_target(partition)->count);
    }
    all.risk = all.gone >= fewest ? MOVE_NEEDS_HINTS : MOVE_GOES_ON;
    return all;
}

static enum move_reason judge(const struct keyspace_config *keyspace, struct company company) {
    if (company.gone >= keyspace->w)
        return MOVE_NEEDS_WRITES;
    if (company.gone >= keyspace->r)
        return MOVE_NEEDS_READS;
    return company.risk;
}

/* During a change of keyspaces, requests need the quorums of both sides. */
struct move_wait give_up_check_quorums(const struct map_contents *map,
                                       const struct give_up_survey *survey, uint32_t member) {
    CHECK(member < map->member_count && map_member_leaves(&map->members[member]));
    bool *gone = memory_allocate(map->member_count * sizeof *gone);
    for (uint32_t i = 0; i < map->member_count; i++)
        gone[i] = i == member || is_gone(&map->members[i], survey);
    struct company replicas = among_replicas(map, gone, member), all = among_all(map, gone);
    memory_release(gone);
    all.gone = max_u32(all.gone, replicas.gone); /* `place` may have put replicas on one host */
    if (replicas.risk != MOVE_GOES_ON)
        all.risk = replicas.risk;
    for (uint32_t i = 0; i < map->keyspace_count + map->next_keyspace_count; i++) {
        const struct keyspace_config *keyspace =
            i < map->keyspace_count ? &map->keyspaces[i]
                                    : &map->next_keyspaces[i - map->keyspace_count];
        bool has_hints =
            map_keyspace_at(map->keyspaces, map->keyspace_count, keyspace_scope(keyspace))->sloppy;
        enum move_reason reason = judge(keyspace, has_hints ? all : replicas);
        if (reason != MOVE_GOES_ON)
            return (struct move_wait){reason, member, keyspace};
    }
    return (struct move_wait){0};
}

bool give_up_is_due(const struct map_contents *map, const struct give_up_survey *survey,
                    uint32_t member) {
    return map->members[member].standing == STANDING_LEAVING &&
           has_id(survey->unneeded.items, survey->unneeded.count, map->members[member].id) &&
           give_up_check_quorums(map, survey, member).reason == MOVE_GOES_ON;
}

struct cluster_map *give_up_commit(const struct cluster_map *map,
                                   const struct give_up_survey *survey, struct buffer *problem) {
    bool is_planned = cluster_map_contents(map)->staged_count > 0;
    struct cluster_map *plain = is_planned ? cluster_map_commit(map, problem) : NULL;
    if (is_planned && plain == NULL)
        return NULL;
    const struct map_contents *then = cluster_map_contents(is_planned ? plain : map);
    LIST_OF(uint64_t) ids = {0};
    for (uint32_t i = 0; i < then->member_count; i++) {
        if (give_up_is_due(then, survey, i))
            *LIST_ADD(&ids) = then->members[i].id;
    }
    if (ids.count == 0)
        return is_planned ? plain : cluster_map_commit(map, problem);
    struct cluster_map *next = cluster_map_commit_giving_up(map, ids.items, ids.count, problem);
    cluster_map_destroy(plain);
    LIST_DEINIT(&ids);
    return next;
}
