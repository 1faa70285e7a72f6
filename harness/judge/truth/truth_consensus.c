#include "harness/judge/truth/truth_consensus.h"

#include "harness/judge/truth/uptime.h"

struct promised_key {
    LIST_OF(struct span) spans;
    uint8_t least_n; /* of the linearizable forms of its keyspace */
    bool is_broken;
    bool has_begun; /* some node may have run consensus on it */
};

struct truth_consensus {
    uint64_t lost_at[SCENARIO_NODES_MAX]; /* 0: never */
    uint32_t given_up;                    /* members, by the newest map */
    uint64_t map;
    uint32_t key_count;
    struct promised_key keys[];
};

static void promise(struct promised_key *key, bool is_promised, uint64_t now) {
    bool was = key->spans.count > 0 && key->spans.items[key->spans.count - 1].until == UINT64_MAX;
    if (was && !is_promised)
        key->spans.items[key->spans.count - 1].until = now;
    key->has_begun |= is_promised;
    if (!was && is_promised && !key->is_broken)
        *LIST_ADD(&key->spans) = (struct span){now, UINT64_MAX};
}

static void break_promise(struct promised_key *key, uint64_t now) {
    promise(key, false, now);
    key->is_broken = true;
}

/* 0: the scenario never makes it linearizable. */
static uint8_t least_n_of(const struct scenario *scenario, struct bytes name) {
    uint8_t least = 0;
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i < scenario->fault_count ? scenario->faults[i].cluster : &scenario->cluster;
        const struct keyspace_config *keyspace =
            cluster == NULL ? NULL : scenario_keyspace_of(cluster, name);
        if (keyspace != NULL && keyspace->linearizable && (least == 0 || keyspace->n < least))
            least = keyspace->n;
    }
    return least;
}

static bool has_any(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i < scenario->fault_count ? scenario->faults[i].cluster : &scenario->cluster;
        for (uint32_t j = 0; cluster != NULL && j < cluster->node.keyspace_count; j++)
            has |= cluster->keyspaces[j].linearizable;
    }
    return has;
}

struct truth_consensus *truth_consensus_create(struct history *history) {
    const struct scenario *scenario = history->scenario;
    if (!has_any(scenario))
        return NULL;
    struct truth_consensus *consensus =
        memory_allocate_zeroed(1, sizeof *consensus + history->key_count * sizeof *consensus->keys);
    consensus->key_count = history->key_count;
    struct buffer name = {0};
    for (uint32_t key = 0; key < history->key_count; key++) {
        buffer_clear(&name);
        history_full_key(history, key, &name);
        consensus->keys[key].least_n = least_n_of(scenario, buffer_bytes(&name));
        history->keys[key].has_ballots = consensus->keys[key].least_n != 0;
        promise(&consensus->keys[key],
                scenario_keyspace_of(&scenario->cluster, buffer_bytes(&name))->linearizable, 0);
    }
    buffer_deinit(&name);
    return consensus;
}

void truth_consensus_destroy(struct truth_consensus *consensus) {
    for (uint32_t key = 0; consensus != NULL && key < consensus->key_count; key++)
        LIST_DEINIT(&consensus->keys[key].spans);
    memory_release(consensus);
}

/* --- losses ----------------------------------------------------------------------------------- */

/* A node that says too early that it is in sync only has more keys judged. */
static uint32_t count_lacking(const struct history *history) {
    const struct truth_consensus *consensus = history->truth.consensus;
    uint32_t count = consensus->given_up;
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++) {
        uint64_t whole_since = history->truth.uptime->nodes[node].whole_since;
        count += consensus->lost_at[node] != 0 && !node_set_has(history->nodes_removed, node) &&
                 (whole_since == UINT64_MAX || whole_since <= consensus->lost_at[node]);
    }
    return count;
}

/* Founders that have lost their map go by the first one, which may have fewer replicas. */
static void review(struct history *history, bool breaks_all, uint64_t now) {
    struct truth_consensus *consensus = history->truth.consensus;
    uint32_t machines = scenario_count_founding_machines(&history->scenario->cluster);
    machines = machines < history->serving_machines ? machines : history->serving_machines;
    uint32_t lacking = count_lacking(history);
    for (struct promised_key *key = consensus->keys; key < consensus->keys + consensus->key_count;
         key++) {
        if (breaks_all || 2 * lacking > (key->least_n < machines ? key->least_n : machines))
            break_promise(key, now);
    }
}

void truth_consensus_note_loss(struct history *history, uint32_t node, bool is_silent,
                               uint64_t now) {
    if (history->truth.consensus == NULL)
        return;
    history->truth.consensus->lost_at[node] = now == 0 ? 1 : now;
    review(history, is_silent, now);
}

/* --- settings --------------------------------------------------------------------------------- */

static void follow_map(struct promised_key *key, const struct map_contents *map, struct bytes name,
                       uint64_t now) {
    uint32_t count;
    const struct keyspace_config *next = map_target_keyspaces(map, &count);
    bool was = map_keyspace_of(map->keyspaces, map->keyspace_count, name)->linearizable;
    bool will_be = map_keyspace_of(next, count, name)->linearizable;
    key->has_begun |= will_be;
    promise(key, was && will_be, now);
}

void truth_consensus_note_map(struct history *history, const struct cluster_map *map,
                              uint64_t now) {
    struct truth_consensus *consensus = history->truth.consensus;
    const struct map_contents *contents = cluster_map_contents(map);
    if (consensus == NULL || contents->version == 1)
        return;
    struct buffer name = {0};
    for (uint32_t key = 0; key < consensus->key_count; key++) {
        buffer_clear(&name);
        history_full_key(history, key, &name);
        follow_map(&consensus->keys[key], contents, buffer_bytes(&name), now);
    }
    buffer_deinit(&name);
    consensus->given_up = 0;
    for (uint32_t i = 0; i < contents->member_count; i++)
        consensus->given_up += contents->members[i].standing == STANDING_LOST;
    review(history, contents->version >= consensus->map + MAP_FORCED_LEAP, now);
    consensus->map = contents->version;
}

void truth_consensus_note_file(struct history *history, const struct scenario_cluster *cluster,
                               uint64_t now) {
    struct truth_consensus *consensus = history->truth.consensus;
    struct buffer name = {0};
    for (uint32_t key = 0; consensus != NULL && key < consensus->key_count; key++) {
        buffer_clear(&name);
        history_full_key(history, key, &name);
        const struct keyspace_config *first =
            scenario_keyspace_of(&history->scenario->cluster, buffer_bytes(&name));
        const struct keyspace_config *given = scenario_keyspace_of(cluster, buffer_bytes(&name));
        consensus->keys[key].has_begun |= given->linearizable;
        if (first->linearizable != given->linearizable ||
            (first->linearizable && first->n != given->n))
            break_promise(&consensus->keys[key], now);
    }
    buffer_deinit(&name);
}

/* --- questions -------------------------------------------------------------------------------- */

bool truth_consensus_span(const struct history *history, uint32_t key, uint32_t index,
                          struct span *span) {
    const struct truth_consensus *consensus = history->truth.consensus;
    if (consensus == NULL || history->truth.has_met_liar ||
        index >= consensus->keys[key].spans.count)
        return false;
    *span = consensus->keys[key].spans.items[index];
    return true;
}

bool truth_consensus_holds(const struct history *history, uint32_t key) {
    return history->keys[key].has_ballots && !history->truth.consensus->keys[key].is_broken;
}

bool truth_consensus_has_begun(const struct history *history, uint32_t key) {
    return history->keys[key].has_ballots && history->truth.consensus->keys[key].has_begun;
}
