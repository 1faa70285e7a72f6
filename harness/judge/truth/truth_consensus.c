#include "harness/judge/truth/truth_consensus.h"

#include "engine/base/min_max.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/uptime.h"

/* Rounds that began before a loss have ended after so many request timeouts. */
enum { TIMEOUTS_TO_SETTLE = 2 };

struct period {
    struct span span;
    enum consensus_lapse lapse;
};

struct promised_key {
    LIST_OF(struct period) periods; /* They follow each other, and the last one goes on. */
    struct node_set voters;         /* These are all its replicas so far. */
    enum consensus_lapse loss;      /* This lasts until the key is repaired. */
    uint64_t hit_at;                /* A loss last hit it then. */
    uint64_t outvoted_since;        /* Most replicas have lacked data since then. 0: they do not. */
    uint64_t last_round;            /* 0: it has had none */
    uint8_t least_n;                /* of the forms of its keyspace that have ballots */
    bool is_linearizable;
    bool has_begun; /* some node may have run consensus on it */
};

struct truth_consensus {
    uint64_t lost_at[SCENARIO_NODES_MAX]; /* 0: never */
    struct node_set given_up;             /* by the newest map */
    uint64_t map;
    uint32_t key_count;
    struct promised_key keys[];
};

static void begin_period(struct promised_key *key, uint64_t now) {
    enum consensus_lapse lapse =
        key->loss != LAPSE_NONE || key->is_linearizable ? key->loss : LAPSE_OTHER_MODE;
    if (key->periods.count > 0) {
        struct period *last = &key->periods.items[key->periods.count - 1];
        if (last->lapse == lapse)
            return;
        last->span.until = now;
    }
    *LIST_ADD(&key->periods) = (struct period){{now, UINT64_MAX}, lapse};
}

static void promise(struct promised_key *key, bool is_promised, uint64_t now) {
    key->is_linearizable = is_promised;
    key->has_begun |= is_promised;
    begin_period(key, now);
}

static void break_promise(struct promised_key *key, enum consensus_lapse why, uint64_t now) {
    key->loss = key->loss == LAPSE_OVERRULED ? key->loss : why;
    key->hit_at = now;
    begin_period(key, now);
}

/* Of its keyspace's linearizable forms, or of all. 0: there is none. */
static uint8_t least_n_of(const struct scenario *scenario, struct bytes name, bool of_all) {
    uint8_t least = 0;
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i < scenario->fault_count ? scenario->faults[i].cluster : &scenario->cluster;
        const struct keyspace_config *keyspace =
            cluster == NULL ? NULL : scenario_keyspace_of(cluster, name);
        if (keyspace != NULL && (of_all || keyspace->linearizable) &&
            (least == 0 || keyspace->n < least))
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
    bool all_have_ballots = scenario_has_conditional_writes(scenario);
    if (!all_have_ballots && !has_any(scenario))
        return NULL;
    struct truth_consensus *consensus =
        memory_allocate_zeroed(1, sizeof *consensus + history->key_count * sizeof *consensus->keys);
    consensus->key_count = history->key_count;
    struct buffer name = {0};
    for (uint32_t key = 0; key < history->key_count; key++) {
        buffer_clear(&name);
        history_full_key(history, key, &name);
        consensus->keys[key].least_n = least_n_of(scenario, buffer_bytes(&name), all_have_ballots);
        history->keys[key].has_ballots = least_n_of(scenario, buffer_bytes(&name), false) != 0;
        history->keys[key].spelling = (uint8_t)scenario_spelling_of(scenario, buffer_bytes(&name));
        promise(&consensus->keys[key],
                scenario_keyspace_of(&scenario->cluster, buffer_bytes(&name))->linearizable, 0);
    }
    buffer_deinit(&name);
    return consensus;
}

void truth_consensus_destroy(struct truth_consensus *consensus) {
    for (uint32_t key = 0; consensus != NULL && key < consensus->key_count; key++)
        LIST_DEINIT(&consensus->keys[key].periods);
    memory_release(consensus);
}

static bool is_followed(const struct history *history, uint32_t key) {
    return history->truth.consensus != NULL && history->truth.consensus->keys[key].least_n != 0;
}

/* --- losses ----------------------------------------------------------------------------------- */

/* A node that has lost its map goes by an older one, in which it may still be a replica. */
static struct node_set voters_of(const struct history *history, uint32_t key) {
    struct node_set *voters = &history->truth.consensus->keys[key].voters;
    struct replicas replicas = truth_replicas(history, key);
    *voters = node_set_union(node_set_union(*voters, truth_founding_replicas(history, key)),
                             node_set_union(replicas.was, replicas.will));
    return *voters;
}

/* A node that says too early that it is in sync only has more keys judged. */
static struct node_set find_lacking(const struct history *history) {
    const struct truth_consensus *consensus = history->truth.consensus;
    struct node_set lacking = consensus->given_up;
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++) {
        uint64_t whole_since = history->truth.uptime->nodes[node].whole_since;
        if (consensus->lost_at[node] != 0 && !node_set_has(history->nodes_removed, node) &&
            (whole_since == UINT64_MAX || whole_since <= consensus->lost_at[node] ||
             truth_is_reporting(history, node)))
            node_set_add(&lacking, node);
    }
    return lacking;
}

static uint64_t first_loss_of(const struct history *history, struct node_set nodes, uint64_t now) {
    for (uint32_t node = 0; node_set_next(nodes, &node); node++)
        now = min_u64(now, history->truth.consensus->lost_at[node]);
    return larger_of(now, 1);
}

/* Founders that have lost their map go by the first one, which may have fewer replicas. Replicas
 * that are all empty serve as a new cluster until they meet another member. */
static void review(struct history *history, uint64_t now) {
    struct truth_consensus *consensus = history->truth.consensus;
    uint32_t machines = min_u32(scenario_count_founding_machines(&history->scenario->cluster),
                                history->serving_machines);
    struct node_set all_lacking = find_lacking(history);
    for (uint32_t number = 0; number < consensus->key_count; number++) {
        struct promised_key *key = &consensus->keys[number];
        struct node_set lacking = node_set_common(all_lacking, voters_of(history, number));
        uint32_t n = min_u32(key->least_n, machines);
        if (key->least_n == 0 || 2 * node_set_count(lacking) <= n)
            continue;
        if (key->outvoted_since == 0)
            key->outvoted_since = first_loss_of(history, lacking, now);
        key->hit_at = now;
        if (!node_set_is_empty(node_set_common(lacking, consensus->given_up)) ||
            node_set_count(truth_emptied(history, lacking)) >= n ||
            !truth_must_report(history, key->voters, key->outvoted_since))
            break_promise(key, LAPSE_MAJORITY_LOST, now);
    }
}

void truth_consensus_note_loss(struct history *history, uint32_t node, uint64_t now) {
    if (history->truth.consensus == NULL)
        return;
    history->truth.consensus->lost_at[node] = larger_of(now, 1);
    review(history, now);
}

/* A majority of outdated disks can serve without meeting anybody who knows better. */
void truth_consensus_note_return(struct history *history, uint32_t node, uint64_t now) {
    struct node_set outdated = truth_unrepaired(history);
    uint32_t machines = min_u32(scenario_count_founding_machines(&history->scenario->cluster),
                                history->serving_machines);
    for (uint32_t other = 0; node_set_next(outdated, &other); other++)
        node_set_put(&outdated, other, truth_was_rolled_back(history, other));
    for (uint32_t key = 0; history->truth.consensus != NULL && key < history->key_count; key++) {
        if (2 * node_set_count(node_set_common(outdated, voters_of(history, key))) >
            min_u32(history->truth.consensus->keys[key].least_n, machines))
            truth_consensus_note_hidden_key(history, key, now);
    }
    truth_consensus_note_loss(history, node, now);
}

void truth_consensus_note_silent_loss(struct history *history, uint32_t node, uint64_t now) {
    for (uint32_t key = 0; history->truth.consensus != NULL && key < history->key_count; key++) {
        if (node_set_has(voters_of(history, key), node))
            truth_consensus_note_hidden_key(history, key, now);
    }
}

void truth_consensus_note_hidden_key(struct history *history, uint32_t key, uint64_t now) {
    if (is_followed(history, key))
        break_promise(&history->truth.consensus->keys[key], LAPSE_SILENT_LOSS, now);
}

void truth_consensus_note_acceptance(struct history *history, uint32_t node, uint64_t now) {
    struct truth_consensus *consensus = history->truth.consensus;
    for (uint32_t i = 0; consensus != NULL && i < consensus->key_count; i++) {
        if (consensus->keys[i].outvoted_since != 0 && node_set_has(voters_of(history, i), node))
            break_promise(&consensus->keys[i], LAPSE_MAJORITY_LOST, now);
    }
}

/* --- repair ----------------------------------------------------------------------------------- */

static bool has_recovered(const struct history *history, uint32_t node) {
    CHECK(node < SCENARIO_NODES_MAX);
    return node_set_has(history->nodes_removed, node) ||
           (history->serves_since[node].nanoseconds != INSTANT_NEVER.nanoseconds &&
            history->truth.uptime->nodes[node].whole_since != UINT64_MAX &&
            !truth_is_reporting(history, node) && !truth_is_astray(history, node));
}

bool truth_consensus_awaits_repair(const struct history *history, uint32_t number, uint64_t now) {
    const struct promised_key *key = &history->truth.consensus->keys[number];
    uint64_t timeout = history->scenario->cluster.node.request_timeout.nanoseconds;
    if ((key->loss == LAPSE_NONE && key->outvoted_since == 0) || key->loss == LAPSE_OVERRULED ||
        now - key->hit_at < TIMEOUTS_TO_SETTLE * timeout)
        return false;
    for (uint32_t node = 0; node_set_next(key->voters, &node); node++) {
        if (!has_recovered(history, node))
            return false;
    }
    return true;
}

void truth_consensus_note_repaired(struct history *history, uint32_t number, uint64_t now) {
    struct promised_key *key = &history->truth.consensus->keys[number];
    CHECK(key->loss != LAPSE_OVERRULED);
    key->loss = LAPSE_NONE;
    key->outvoted_since = 0;
    begin_period(key, now);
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
        if (contents->version >= consensus->map + MAP_FORCED_LEAP)
            break_promise(&consensus->keys[key], LAPSE_OVERRULED, now);
    }
    buffer_deinit(&name);
    consensus->given_up = (struct node_set){0};
    for (uint32_t i = 0; i < contents->member_count; i++) {
        uint32_t node = truth_node_of(history, contents->members[i].id);
        if (contents->members[i].standing == STANDING_LOST && node < SCENARIO_NODES_MAX)
            node_set_add(&consensus->given_up, node);
    }
    review(history, now);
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
        if (first->linearizable != given->linearizable || first->n != given->n)
            break_promise(&consensus->keys[key], LAPSE_OVERRULED, now);
    }
    buffer_deinit(&name);
}

/* --- questions -------------------------------------------------------------------------------- */

bool truth_consensus_span(const struct history *history, uint32_t key, uint32_t index,
                          struct span *span) {
    const struct truth_consensus *consensus = history->truth.consensus;
    if (consensus == NULL || history->truth.has_met_liar)
        return false;
    for (uint32_t i = 0; i < consensus->keys[key].periods.count; i++) {
        const struct period *period = &consensus->keys[key].periods.items[i];
        if (period->lapse == LAPSE_NONE && index-- == 0) {
            *span = period->span;
            return true;
        }
    }
    return false;
}

bool truth_consensus_sequence_span(const struct history *history, uint32_t key, uint64_t from,
                                   struct span *span) {
    if (!is_followed(history, key) || history->truth.has_met_liar)
        return false;
    const struct promised_key *promised = &history->truth.consensus->keys[key];
    *span = (struct span){larger_of(from, truth_ballots_since(&history->truth)), UINT64_MAX};
    for (uint32_t i = 0; i < promised->periods.count && span->until == UINT64_MAX; i++) {
        const struct period *period = &promised->periods.items[i];
        if (period->lapse < LAPSE_SILENT_LOSS)
            continue;
        if (period->span.from > span->from)
            span->until = period->span.from;
        else
            span->from = larger_of(span->from, period->span.until);
    }
    return span->from != UINT64_MAX;
}

static enum consensus_lapse find_lapse(const struct promised_key *key, struct span span,
                                       enum consensus_lapse least) {
    for (uint32_t i = 0; i < key->periods.count; i++) {
        if (key->periods.items[i].lapse >= least && spans_overlap(key->periods.items[i].span, span))
            return key->periods.items[i].lapse;
    }
    return LAPSE_NONE;
}

enum consensus_lapse truth_consensus_lapse(const struct history *history, uint32_t key,
                                           struct span span) {
    CHECK(history->keys[key].has_ballots);
    return history->truth.has_met_liar
               ? LAPSE_OVERRULED
               : find_lapse(&history->truth.consensus->keys[key], span, LAPSE_OTHER_MODE);
}

bool truth_consensus_holds_in(const struct history *history, uint32_t key, struct span span) {
    return is_followed(history, key) &&
           find_lapse(&history->truth.consensus->keys[key], span, LAPSE_SILENT_LOSS) == LAPSE_NONE;
}

bool truth_consensus_holds(const struct history *history, uint32_t key) {
    return truth_consensus_holds_in(history, key, WHOLE_RUN);
}

bool truth_consensus_has_begun(const struct history *history, uint32_t key) {
    return history->keys[key].has_ballots && history->truth.consensus->keys[key].has_begun;
}

void truth_consensus_note_round(struct history *history, uint32_t key, uint64_t now) {
    if (history->truth.consensus != NULL)
        history->truth.consensus->keys[key].last_round = now;
}

uint64_t truth_consensus_last_round(const struct history *history, uint32_t key) {
    return history->truth.consensus->keys[key].last_round;
}
