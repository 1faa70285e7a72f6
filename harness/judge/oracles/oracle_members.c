/* Whether a member that was removed stays away: its disk still has what was deleted since. Judged
 * is every map that any node goes by. Nodes lag behind each other, so maps come in any order. */
#include "harness/judge/oracles/oracle.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/scenario/name_set.h"

static bool has_left(const struct cluster_map *map, uint16_t place, uint64_t id) {
    return place == MAP_MEMBER_NONE ? cluster_map_is_banned(map, id)
                                    : map_member_leaves(&cluster_map_contents(map)->members[place]);
}

/* A partition that is to gain replicas has only its former ones until it moves, whoever serves. */
static uint32_t fewest_replicas(const struct map_contents *map, uint32_t machines) {
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_partition *partition = &map->partitions[i];
        if (partition->owners.count < partition->next.count && partition->owners.count < machines)
            machines = partition->owners.count;
    }
    return machines;
}

/* The members of now hold each write, and so will those that stay or come. The fewer of both are
 * sure to have it. */
static void count_serving(struct history *history, const struct cluster_map *map) {
    const struct map_contents *contents = cluster_map_contents(map);
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    struct host_set now = {0}, next = {0};
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        uint16_t place = cluster_map_find(map, hash64(bytes_of_text(cluster->nodes[i].name)));
        if (place == MAP_MEMBER_NONE)
            continue;
        const struct map_member *member = &contents->members[place];
        if (member->standing != STANDING_JOINING)
            host_set_add(&now, i);
        if (!map_member_leaves(member))
            host_set_add(&next, i);
    }
    uint32_t machines_now = scenario_count_machines(cluster, &now);
    uint32_t machines_next = scenario_count_machines(cluster, &next);
    if (machines_now > history->serving_machines)
        machines_now =
            (uint32_t)larger_of(history->serving_machines, fewest_replicas(contents, machines_now));
    history->newest_map = contents->version;
    history->serving_machines = machines_now < machines_next ? machines_now : machines_next;
}

void oracle_note_forced_map(struct history *history, uint64_t known) {
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++) {
        struct membership_record *record = &history->members[i];
        if (record->left > known)
            record->left = 0;
        if (record->stayed > known)
            record->stayed = known;
        if (record->gone > known) {
            record->gone = 0;
            node_set_remove(&history->nodes_removed, i);
        }
    }
}

void oracle_check_map(struct history *history, const struct cluster_map *map, struct instant now) {
    uint64_t version = cluster_map_contents(map)->version;
    if (version > history->newest_map) {
        count_serving(history, map);
        truth_consensus_note_map(history, map, now.nanoseconds);
    }
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++) {
        struct membership_record *record = &history->members[i];
        uint64_t id = hash64(bytes_of_text(history->scenario->cluster.nodes[i].name));
        uint16_t place = cluster_map_find(map, id);
        if (cluster_map_is_banned(map, id))
            node_set_add(&history->nodes_removed, i);
        if (cluster_map_is_banned(map, id) && (record->gone == 0 || version < record->gone))
            record->gone = version;
        if (has_left(map, place, id))
            record->left = record->left == 0 || version < record->left ? version : record->left;
        else if (place != MAP_MEMBER_NONE && version > record->stayed)
            record->stayed = version;
        /* Members that have lost a map choose another in its place. The oracle `map_changes`
         * judges whether they may. */
        record->has_rival |= record->left != 0 && record->left == record->stayed;
        if (record->left != 0 && record->left < record->stayed &&
            !history_excuses(history, EXCUSE_MAP_LOST,
                             record->has_rival && truth_last_loss(history) != 0))
            history_fail(history, VIOLATION(ORACLE_REMOVED_MEMBERS, now, .node = named(i)),
                         "%s was removed by map %llu, and is a member again by map %llu",
                         history->scenario->cluster.nodes[i].name, (unsigned long long)record->left,
                         (unsigned long long)record->stayed);
    }
}
