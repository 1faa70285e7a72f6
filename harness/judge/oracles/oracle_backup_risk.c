#include "harness/judge/oracles/oracle_backup_risk.h"

#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

/* The least that any write of the run may rest on. */
struct least_quorum {
    uint32_t copies;
    bool has_fallbacks;
};

static void lower(struct least_quorum *least, uint32_t copies) {
    least->copies = copies < least->copies ? copies : least->copies;
}

static struct least_quorum find_least_quorum(const struct history *history,
                                             struct node_set members) {
    struct least_quorum least = {.copies = UINT32_MAX};
    for (uint32_t node = 0; node_set_next(members, &node); node++) {
        const struct node_config *config = history->truth.uptime->nodes[node].config;
        for (uint32_t i = 0; i < config->keyspace_count; i++) {
            const struct keyspace_config *keyspace = &config->keyspaces[i];
            lower(&least, keyspace->w_place == QUORUM_ANYWHERE ? keyspace->w : 1);
            least.has_fallbacks |= keyspace->sloppy;
        }
    }
    for (uint32_t id = 1; id < history->write_count; id++)
        lower(&least, history->writes[id].copies);
    return least;
}

/* Whether the node has all that it has acknowledged, and has had the chance to make sure. */
static bool must_vouch(const struct history *history, uint32_t node, struct node_set members,
                       struct span backup) {
    const struct node_uptime *record = &history->truth.uptime->nodes[node];
    struct node_set others = node_set_minus(members, node_set_of(node));
    return record->starts == 1 && truth_data_lost_at(history, node) == 0 &&
           record->whole_since < backup.from &&
           node_set_includes(node_set_common(record->welcomed_by, record->assured_by), others);
}

static bool may_be_quorum(const struct history *history, const struct map_contents *map,
                          const struct map_owners *owners, struct node_set missing,
                          struct least_quorum least) {
    uint32_t replicas = 0;
    for (uint32_t i = 0; i < owners->count; i++)
        replicas +=
            node_set_has(missing, truth_node_of(history, map->members[owners->members[i]].id));
    lower(&least, owners->count);
    return replicas > 0 &&
           (least.has_fallbacks ? node_set_count(missing) : replicas) >= least.copies;
}

void oracle_check_backup_risk(struct history *history, const struct map_contents *map,
                              struct node_set absent, const bool *is_marked, struct span backup) {
    struct node_set members = node_set_first(history->scenario->cluster.founder_count);
    struct node_set missing = absent;
    if (truth_map_changed_at(history) != 0 || history->truth.has_met_liar)
        return;
    for (uint32_t node = 0; node_set_next(members, &node); node++) {
        if (history->truth.uptime->nodes[node].has_other_files)
            return;
        if (!must_vouch(history, node, members, backup))
            node_set_add(&missing, node);
    }
    struct least_quorum least = find_least_quorum(history, members);
    for (uint32_t i = 0; i < map->partition_count; i++) {
        if (is_marked[i] &&
            !may_be_quorum(history, map, &map->partitions[i].owners, missing, least))
            history_fail(history,
                         VIOLATION(ORACLE_BACKUP_RISK, {backup.until}, .partition = named(i)),
                         "the backup begun at %.6f s marks partition %u as at risk, although the "
                         "members that are absent or in doubt (%u) are no write quorum of it",
                         (double)backup.from / 1e9, i, node_set_count(missing));
    }
}
