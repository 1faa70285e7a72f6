/* What must be true of a cluster that rests: no node holds memory for an operation that is over
 * or room for a hint that is gone, none keeps keys that have moved away, each knows its cluster,
 * and all nodes together count each key once. */
#include "engine/cluster/agreement/agreement.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/key_class.h"
#include "engine/node/core/members.h"
#include "engine/store/store_subtotals.h"
#include "harness/run/cluster/survey.h"
#include "harness/run/run_internal.h"

#include <stdio.h>

struct orphan_search {
    const struct run *run;
    uint32_t target; /* a removed node for which a hint was found; UINT32_MAX: none */
};

static void note_orphan(void *context, struct instant at, uint32_t host, struct bytes name,
                        struct bytes value) {
    struct orphan_search *search = context;
    struct entry_key entry;
    (void)at;
    (void)host;
    (void)value;
    if (!entry_key_decode(name, &entry) || entry.space != ENTRY_HINT)
        return;
    uint32_t target = run_node_of_id(search->run, entry.target);
    if (target != UINT32_MAX && !run_has_node(search->run, target))
        search->target = target;
}

/* It looks at the disk, because a node may not count what it has forgotten. Damage may uncover
 * hints that were removed, and a node finds those only at its next start. */
static bool keeps_no_orphan_hints(struct run *run, uint32_t node) {
    const struct history *history = run->history;
    struct orphan_search search = {.run = run, .target = UINT32_MAX};
    if (!node_set_is_empty(history->nodes_removed) && !truth_disk_is_harmed(history, node) &&
        run->cluster->node.handoff_interval.nanoseconds > 0)
        survey_disk(run, node, &search, note_orphan);
    if (search.target != UINT32_MAX)
        run_note_obstacle(run, "%s keeps a hint for %s, which was removed",
                          run->scenario->cluster.nodes[node].name,
                          run->scenario->cluster.nodes[search.target].name);
    return search.target == UINT32_MAX;
}

/* No client notices either, until a stranger dials or a removed member is waited for. */
static bool knows_its_cluster(struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    const char *name = run->scenario->cluster.nodes[host].name;
    const struct agreement *agreement = node_agreement(node);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    if (map != NULL && members_count(node) > cluster_map_contents(map)->member_count) {
        run_note_obstacle(run, "%s counts a member that its map has removed", name);
        return false;
    }
    if (!cluster_id_is_settled(&node->cluster_id))
        run_note_obstacle(run, "%s has not settled the identity of its cluster", name);
    return cluster_id_is_settled(&node->cluster_id);
}

bool run_holds_nothing(struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node_figures figures;
        if (!run_has_node(run, i))
            continue;
        node_figures(run->nodes[i].node, &figures);
        if (figures.hints_pending == 0 && figures.hint_bytes > 0) {
            run_note_obstacle(run, "%s keeps no hint, and counts %llu bytes of hints",
                              run->scenario->cluster.nodes[i].name,
                              (unsigned long long)figures.hint_bytes);
            return false;
        }
        if (!keeps_no_orphan_hints(run, i) || !knows_its_cluster(run, i))
            return false;
        if (figures.requests_under_way == 0 && figures.operation_bytes == 0)
            continue;
        run_note_obstacle(
            run, "%s still has %llu requests under way, and keeps %llu bytes for operations",
            run->scenario->cluster.nodes[i].name, (unsigned long long)figures.requests_under_way,
            (unsigned long long)figures.operation_bytes);
        return false;
    }
    return true;
}

/* What is left of the sum over a partition without the copies that the node is to have. */
static uint64_t left_over(const struct node *node, uint16_t partition) {
    uint64_t rest = node_partition_root(node, partition);
    struct node_copy copy;
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++)
        rest ^= node_copy(node, partition, key_class, &copy) ? copy.digest : 0;
    return rest;
}

/* No exchange repairs such keys and no delete reaches them, so they would return with the
 * partition. */
bool run_keeps_no_moved_keys(struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        const struct node *node = run->nodes[i].node;
        if (!run_has_node(run, i) || node_map_version(node) <= 1)
            continue;
        for (uint32_t partition = 0; partition < node_ring(node)->partition_count; partition++) {
            if (left_over(node, (uint16_t)partition) == 0)
                continue;
            run_note_obstacle(run, "%s keeps keys of partition %u that are not its own any more",
                              run->scenario->cluster.nodes[i].name, partition);
            return false;
        }
    }
    return true;
}

/* A removed node must stop. But on an old copy of its disk, which is outside the fault model, it
 * may know no member that could tell it. */
static bool has_forgotten_its_removal(const struct run *run, uint32_t node) {
    return !run_has_node(run, node) && truth_was_rolled_back(run->history, node);
}

/* The store of the first running replica of these keys; null if none runs. */
static const struct store *first_store(const struct run *run, const struct node *asked,
                                       uint16_t partition, uint32_t key_class) {
    struct preference preference = preference_of(asked, partition, key_class);
    for (uint32_t i = 0; i < preference.owners; i++) {
        const struct node *node =
            run->nodes[run_node_of_member(run, asked, preference.list[i])].node;
        if (node != NULL)
            return node_store(node);
    }
    return NULL;
}

/* A node counts its keys again only on a sound disk. */
static bool may_lack_counts(const struct store *store) {
    struct store_damage damage;
    return store == NULL || store_condition(store) != STORE_CONDITION_SOUND ||
           store_next_damage(store, 0, &damage);
}

/* The counts from which DBSIZE answers are there, and right, whatever the run did to the stores. */
static bool counts_databases(struct run *run, const struct node *asked,
                             const int64_t there[DATABASES_MAX]) {
    int64_t told[DATABASES_MAX] = {0};
    uint32_t partitions = asked->config.partition_count;
    for (uint32_t page = 0; page < KEY_CLASSES * partitions; page++) {
        if (asked->classes[page / partitions].before == 0)
            continue;
        const struct store *store =
            first_store(run, asked, (uint16_t)(page % partitions), page / partitions);
        if (may_lack_counts(store))
            return true;
        const int64_t *counts = store_subtotals(store, page);
        if (counts == NULL) {
            run_note_obstacle(run, "the databases of partition %u are not counted",
                              page % partitions);
            return false;
        }
        for (uint32_t i = 0; i < DATABASES_MAX; i++)
            told[i] += counts[i];
    }
    for (uint32_t i = 0; i < DATABASES_MAX; i++) {
        if (told[i] == there[i])
            continue;
        run_note_obstacle(run, "the nodes count %lld keys in database %u, and there are %lld",
                          (long long)told[i], i, (long long)there[i]);
        return false;
    }
    return true;
}

bool run_counts_keys(struct run *run) {
    uint64_t told = 0, there = 0;
    int64_t of_database[DATABASES_MAX] = {0};
    const struct node *member = NULL;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (run->nodes[i].node != NULL && !has_forgotten_its_removal(run, i))
            told += node_listed_keys(run->nodes[i].node);
        if (run->nodes[i].node != NULL && run_has_node(run, i))
            member = run->nodes[i].node;
    }
    struct key_end end;
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        bool exists = history_is_untouched(run->history, key);
        if (history_was_written(run->history, key)) {
            /* Whether a key that cannot be read is counted is not known. */
            if (!inspector_tell_end(run->inspector, key, &end))
                return true;
            exists = end.everywhere.count > 0 || end.has_counter;
        }
        there += exists;
        of_database[history_key_database(run->history, key)] += exists;
    }
    if (told == there)
        return member == NULL || !cluster_allows(member, PROTOCOL_DEFAULTS) ||
               counts_databases(run, member, of_database);
    run_note_obstacle(run, "DBSIZE of all nodes together is %llu, and there are %llu keys",
                      (unsigned long long)told, (unsigned long long)there);
    return false;
}
