#include "harness/judge/oracles/oracle_repair.h"

#include "engine/node/core/repair_rate.h"
#include "harness/judge/truth/uptime.h"

/* A node that knows of its loss asks at once. Others wait for their turn in anti-entropy. */
enum { REFILL_SECONDS = 10, SESSIONS = 10, SESSIONS_PER_NODE = 4 };

/* Such a write may rightly be missing from a disk. Its successor is judged in its place. */
static bool may_be_superseded(struct history *history, uint32_t id) {
    uint32_t other = history->keys[history->writes[id].key].last_write;
    if (history->writes[id].has_expired || history->writes[id].is_below_floor)
        return true;
    for (; other != 0; other = history->writes[other].previous) {
        if (other != id && history->writes[other].outcome != WRITE_NOT_WRITTEN &&
            history_may_cover(history, other, id))
            return true;
    }
    return false;
}

/* UINT64_MAX: one of the replicas runs none. Each pair of replicas has its own turns, so the many
 * other nodes of a large cluster give them no more time. */
static uint64_t time_for_sessions(const struct uptime *uptime, struct node_set replicas) {
    uint64_t longest = 0;
    for (uint32_t node = 0; node_set_next(replicas, &node); node++) {
        uint64_t interval = uptime->nodes[node].config->anti_entropy_interval.nanoseconds;
        if (interval == 0)
            return UINT64_MAX;
        longest = larger_of(longest, interval);
    }
    uint64_t nodes =
        uptime->node_count <= SCENARIO_NODES_FEW ? uptime->node_count : node_set_count(replicas);
    return (SESSIONS + SESSIONS_PER_NODE * nodes) * longest;
}

/* On a slow disk, writes may leave streams only a sixteenth of its bandwidth. 0: no limit. */
static uint64_t least_rate(const struct scenario_cluster *cluster) {
    uint64_t rate = repair_rate_least(cluster->node.repair_rate);
    for (uint32_t node = 0; node < cluster->node_count; node++) {
        uint64_t share = cluster->nodes[node].disk.bandwidth / 16;
        rate = share > 0 && (rate == 0 || share < rate) ? share : rate;
    }
    return rate;
}

static uint64_t time_to_refill(const struct history *history, const struct ledger *ledger) {
    uint64_t rate = least_rate(&history->scenario->cluster), bytes = 0;
    for (const struct ledger_key *key = ledger->keys; key < ledger->keys + history->key_count;
         key++) {
        for (uint32_t i = 0; i < key->copies.count; i++)
            bytes += key->copies.items[i].size;
    }
    uint64_t seconds = REFILL_SECONDS + (rate == 0 ? 0 : bytes / rate);
    return duration_of_seconds(seconds).nanoseconds + SESSIONS * history->slack;
}

/* A refill brings only what the other replicas had when it began. */
static bool is_refilled(const struct history *history, uint32_t node,
                        const struct held_sibling *held) {
    uint64_t lost_at = truth_known_loss_at(history, node);
    return lost_at == truth_last_loss(history) && held->since < lost_at &&
           truth_map_changed_at(history) < lost_at;
}

static void report_missing(struct history *history, uint32_t id, uint32_t node, uint32_t holder,
                           uint64_t quiet_for, struct instant now) {
    struct buffer key = {0};
    history_key_text(history, history->writes[id].key, &key);
    const struct scenario_node *nodes = history->scenario->cluster.nodes;
    history_fail(history, VIOLATION(ORACLE_REPAIR, now, .writes = {id}, .node = named(node)),
                 "%s still lacks write #%u to %.*s, which %s has, although nothing has been "
                 "wrong for %.3f s",
                 nodes[node].name, id, (int)key.size, (const char *)key.data, nodes[holder].name,
                 (double)quiet_for / 1e9);
    buffer_deinit(&key);
}

struct audit {
    struct history *history;
    const struct ledger *ledger;
    uint64_t refill;
    struct instant now;
    uint64_t quiet_since, sessions; /* for the present key */
};

/* Since when these replicas have been well, linked, and in their places; else UINT64_MAX. */
static uint64_t at_rest_since(const struct history *history, struct node_set replicas) {
    const struct uptime *uptime = history->truth.uptime;
    uint64_t since = truth_map_changed_at(history);
    for (uint32_t node = 0; node_set_next(replicas, &node); node++) {
        const struct node_uptime *record = &uptime->nodes[node];
        if (record->is_slow || record->has_other_files)
            return UINT64_MAX;
        since = larger_of(since,
                          larger_of(uptime_well_since(uptime, node, replicas), record->doubted_at));
    }
    return since;
}

static void check_spread(const struct audit *audit, uint32_t holder,
                         const struct held_sibling *held, struct node_set replicas) {
    struct history *history = audit->history;
    const struct version *version = held->version;
    const struct write_record *write = &history->writes[version->write];
    if (version->write == 0 || version->deletes || write->outcome != WRITE_ACKNOWLEDGED)
        return;
    uint64_t since = larger_of(write->completed, audit->quiet_since);
    uint64_t quiet_for = audit->now.nanoseconds - since;
    for (uint32_t node = 0; quiet_for >= audit->refill && node_set_next(replicas, &node); node++) {
        const struct copy *own = ledger_copy(audit->ledger, version->key, node, AS_DATA);
        bool is_due =
            quiet_for - audit->refill >= audit->sessions || is_refilled(history, node, held);
        if (is_due && copy_lacks(own, held) && !may_be_superseded(history, version->write))
            report_missing(history, version->write, node, holder, quiet_for, audit->now);
    }
}

/* None while the key moves. */
static struct node_set replicas_at_rest(const struct history *history, uint32_t key) {
    struct replicas replicas = truth_replicas(history, key);
    struct node_set nodes = replicas.phase == MOVING_NOT ? replicas.was : (struct node_set){0};
    for (uint32_t node = 0; node_set_next(nodes, &node); node++)
        node_set_put(&nodes, node, !history->scenario->cluster.nodes[node].only_coordinates);
    return nodes;
}

void oracle_check_repair(struct history *history, const struct ledger *ledger, uint64_t quiet_since,
                         struct instant now) {
    if (now.nanoseconds - quiet_since < duration_of_seconds(REFILL_SECONDS).nanoseconds)
        return;
    struct audit audit = {.history = history,
                          .ledger = ledger,
                          .refill = time_to_refill(history, ledger),
                          .now = now};
    for (uint32_t key = 0; key < history->key_count && !history->verdict.failed; key++) {
        if (ledger->keys[key].newest == NULL)
            continue;
        struct node_set replicas = replicas_at_rest(history, key);
        audit.quiet_since = larger_of(quiet_since, at_rest_since(history, replicas));
        audit.sessions = time_for_sessions(history->truth.uptime, replicas);
        if (audit.quiet_since >= now.nanoseconds || audit.sessions == UINT64_MAX)
            continue;
        for (uint32_t node = 0; node_set_next(replicas, &node); node++) {
            const struct copy *copy = ledger_copy(ledger, key, node, AS_DATA);
            for (uint32_t i = 0; copy != NULL && !copy->is_doubtful && i < copy->siblings.count;
                 i++)
                check_spread(&audit, node, &copy->siblings.items[i], replicas);
        }
    }
}
