#include "harness/judge/oracles/oracle_collection.h"

#include "engine/data/object/object_shed.h"
#include "harness/judge/ledger/generations.h"
#include "harness/judge/truth/uptime.h"

enum { MILLION = 1000000, SKEW_SECONDS_MAX = 12 * 3600 };

struct audit {
    const struct collection_watch *watch;
    struct history *history;
    const struct ledger *ledger;
    struct instant now;
    struct node_set down;
    uint64_t since;         /* when the others came to rest */
    uint64_t allowed, skew; /* nanoseconds */
};

void collection_watch_deinit(struct collection_watch *watch) {
    for (uint32_t node = 0; node < watch->node_count; node++)
        memory_release(watch->hinted_at[node]);
    memory_release(watch->hinted_at);
    *watch = (struct collection_watch){0};
}

void collection_note_hint(struct collection_watch *watch, const struct history *history,
                          uint32_t partition, uint32_t keeper, struct instant now) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    if (keeper >= cluster->node_count)
        return;
    if (watch->hinted_at == NULL) {
        watch->node_count = cluster->node_count;
        watch->hinted_at = memory_allocate_zeroed(watch->node_count, sizeof *watch->hinted_at);
    }
    if (watch->hinted_at[keeper] == NULL)
        watch->hinted_at[keeper] =
            memory_allocate_zeroed(cluster->node.partition_count, sizeof **watch->hinted_at);
    CHECK(partition < cluster->node.partition_count);
    watch->hinted_at[keeper][partition] = now.nanoseconds;
}

/* Since when these nodes have been well and linked with each other; else UINT64_MAX. */
static uint64_t at_rest_since(const struct history *history, struct node_set nodes) {
    const struct uptime *uptime = history->truth.uptime;
    uint64_t since = truth_last_loss(history);
    for (uint32_t node = 0; since != UINT64_MAX && node_set_next(nodes, &node); node++) {
        const struct node_uptime *record = &uptime->nodes[node];
        if (record->is_slow || record->has_other_files ||
            history->scenario->cluster.nodes[node].only_coordinates)
            return UINT64_MAX;
        since =
            larger_of(larger_of(since, record->doubted_at), uptime_well_since(uptime, node, nodes));
    }
    return since;
}

static bool has_hints(const struct ledger *ledger) {
    for (uint32_t node = 0; node < ledger->node_count; node++) {
        if (ledger->nodes[node].hint_count > 0)
            return true;
    }
    return false;
}

/* For the nodes to meet, and to ask each other about hints. */
static uint64_t time_to_clear(const struct history *history) {
    const struct node_config *config = &history->scenario->cluster.node;
    return 10 * config->request_timeout.nanoseconds + 2 * config->handoff_interval.nanoseconds +
           2 * config->suspect_after_min.nanoseconds + 10 * history->slack;
}

/* For the failure detector, for clocks to spread, for promises, and for three rounds. */
static uint64_t time_to_collect(const struct history *history) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    const struct node_config *config = &cluster->node;
    return 4 * config->suspect_after_min.nanoseconds + config->dead_after.nanoseconds +
           (uint64_t)4 * cluster->node_count * config->gossip_interval.nanoseconds +
           24 * config->request_timeout.nanoseconds +
           6 * config->anti_entropy_interval.nanoseconds + 40 * history->slack;
}

/* The index rounds a deadline up by a sixteenth of the lifetime. */
static bool has_long_expired(const struct audit *audit, const struct copy *copy,
                             const struct version *version) {
    const struct holding *held =
        version->generation == NULL ? NULL : generation_held_by(version->generation, copy);
    uint64_t epoch = audit->history->scenario->world.epoch.milliseconds;
    if (held == NULL || held->dating.deadline <= epoch)
        return false;
    uint64_t deadline = held->dating.deadline - epoch;
    return deadline + deadline / 16 + (audit->allowed + 2 * audit->skew) / MILLION <
           audit->now.nanoseconds / MILLION;
}

static void check_copy(const struct audit *audit, uint32_t key, const struct copy *copy) {
    if (copy == NULL || copy->is_doubtful || copy->siblings.count != 1 ||
        audit->now.nanoseconds - copy->stored_at < audit->allowed)
        return;
    const struct version *version = copy->siblings.items[0].version;
    if (!version->deletes && !has_long_expired(audit, copy, version))
        return;
    struct bytes name = ledger_named_key(audit->ledger, key)->text;
    history_fail(
        audit->history,
        VIOLATION(ORACLE_COLLECTION, audit->now, .key = named(key), .node = named(copy->node)),
        "%s has stored %s of %.*s for %.3f s, although no member that is down is a "
        "replica of its partition",
        audit->history->scenario->cluster.nodes[copy->node].name,
        version->deletes ? "a tombstone" : "an expired value", (int)name.size,
        (const char *)name.data, (double)(audit->now.nanoseconds - copy->stored_at) / 1e9);
}

/* When one of these was last sent a hint of the partition; 0: never. */
static uint64_t last_hinted(const struct collection_watch *watch, struct node_set keepers,
                            uint32_t partition) {
    uint64_t last = 0;
    for (uint32_t node = 0; node_set_next(keepers, &node) && node < watch->node_count; node++) {
        if (watch->hinted_at[node] != NULL)
            last = larger_of(last, watch->hinted_at[node][partition]);
    }
    return last;
}

/* A partition waits for a member that went down before it was seen to deliver its hints, and
 * otherwise only as long as that takes. */
static void check_key(struct audit audit, uint32_t key, const struct key_replicas *place) {
    const struct collection_watch *watch = audit.watch;
    uint64_t to_clear = time_to_clear(audit.history);
    uint64_t on_down = last_hinted(watch, audit.down, place->partition);
    if (on_down != 0 && on_down + to_clear >= watch->whole_at)
        return;
    if (last_hinted(watch, node_set_first(watch->node_count), place->partition) != 0)
        audit.allowed += to_clear;
    if (audit.now.nanoseconds - audit.since < audit.allowed)
        return;
    for (uint32_t node = 0; node_set_next(place->was, &node); node++)
        check_copy(&audit, key, ledger_copy(audit.ledger, key, node, AS_DATA));
}

/* `steady`: the members that have run without a loss since all were at rest. */
static void check_keys(const struct audit *audit, struct node_set steady) {
    const struct uptime *uptime = audit->history->truth.uptime;
    uint32_t witness = 0;
    if (!node_set_next(steady, &witness))
        return;
    for (uint32_t key = 0; key < audit->history->key_count; key++) {
        struct key_replicas place;
        if (audit->ledger->keys[key].newest == NULL ||
            !uptime->find_replicas(uptime->context, witness, key, &place) ||
            node_set_count(place.of_any_key) == 1 ||
            !node_set_includes(steady, node_set_union(place.was, place.of_any_key)))
            continue;
        check_key(*audit, key, &place);
    }
}

/* --- expired values that cannot be removed ---------------------------------------------------- */

/* The bytes of the copy's value, if that should have been shed. A replica finds a value by the
 * first deadline of its key, and not at all if it had expired when it was written. */
static uint64_t bytes_to_shed(const struct audit *audit, const struct copy *copy) {
    const struct held_sibling *held = copy->siblings.items;
    if (copy->is_doubtful || copy->siblings.count != 1 || held->value_size < SHED_VALUE_MIN ||
        audit->now.nanoseconds - copy->stored_at < audit->allowed ||
        !has_long_expired(audit, copy, held->version))
        return 0;
    uint64_t stored = audit->history->scenario->world.epoch.milliseconds +
                      (copy->stored_at + 2 * audit->skew) / MILLION;
    bool came_expired =
        generation_held_by(held->version->generation, copy)->dating.deadline <= stored;
    return came_expired && copy->target == AS_DATA ? 0 : held->value_size;
}

static void report_unshed(const struct audit *audit, uint32_t node, uint32_t key,
                          const char *where) {
    struct bytes name = ledger_named_key(audit->ledger, key)->text;
    history_fail(audit->history,
                 VIOLATION(ORACLE_COLLECTION, audit->now, .key = named(key), .node = named(node),
                           .rule = "an expired value is not shed"),
                 "%s keeps the value of %.*s %s, although it has long expired and a member is down",
                 audit->history->scenario->cluster.nodes[node].name, (int)name.size,
                 (const char *)name.data, where);
}

static void check_shed_by(const struct audit *audit, uint32_t node) {
    const struct uptime *uptime = audit->history->truth.uptime;
    uint64_t hint_bytes = 0, expired_hint_bytes = 0;
    uint32_t hinted_key = 0;
    struct key_replicas place;
    if (!uptime->find_replicas(uptime->context, node, 0, &place))
        return;
    for (uint32_t key = 0; key < audit->history->key_count; key++) {
        const struct ledger_key *record = &audit->ledger->keys[key];
        for (uint32_t i = 0; i < record->copies.count; i++) {
            const struct copy *copy = &record->copies.items[i];
            uint64_t bytes = copy->node == node ? bytes_to_shed(audit, copy) : 0;
            if (bytes > 0 && copy->target == AS_DATA) {
                report_unshed(audit, node, key, "as a replica");
                return;
            }
            hint_bytes += copy->node == node && copy->target != AS_DATA ? copy->size : 0;
            expired_hint_bytes += bytes;
            hinted_key = bytes > 0 ? key : hinted_key;
        }
    }
    if (3 * expired_hint_bytes > hint_bytes)
        report_unshed(audit, node, hinted_key, "and others that fill a third of its hints");
}

/* Shedding waits for no replica, so it is demanded in all partitions. */
static void check_shed(const struct audit *audit, struct node_set running) {
    if (audit->history->updates == NULL || audit->now.nanoseconds - audit->since < audit->allowed)
        return;
    for (uint32_t node = 0; node_set_next(running, &node); node++)
        check_shed_by(audit, node);
}

/* --- the verdict ------------------------------------------------------------------------------ */

void oracle_check_collection(struct collection_watch *watch, struct history *history,
                             const struct ledger *ledger, struct instant now) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    const struct uptime *uptime = history->truth.uptime;
    if (history->scenario->expect.modes[ORACLE_COLLECTION] != ORACLE_CHECKED ||
        uptime->find_replicas == NULL || truth_map_changed_at(history) != 0 ||
        cluster->node.anti_entropy_interval.nanoseconds == 0)
        return;
    struct node_set running = {0}, steady = {0};
    uint64_t down_since = 0;
    for (uint32_t node = 0; node < cluster->founder_count; node++) {
        const struct node_uptime *record = &uptime->nodes[node];
        bool is_down = record->spell.condition == CONDITION_ABSENT;
        node_set_put(&running, node, !is_down);
        node_set_put(&steady, node,
                     larger_of(record->spell.since, record->doubted_at) < watch->whole_at &&
                         !is_down);
        down_since = is_down ? larger_of(down_since, record->spell.since) : down_since;
    }
    uint64_t since = larger_of(at_rest_since(history, running), down_since);
    if (since > now.nanoseconds || 2 * node_set_count(running) <= cluster->founder_count)
        return;
    if (node_set_count(running) == cluster->founder_count) {
        if (now.nanoseconds - since >= time_to_clear(history) && !has_hints(ledger))
            watch->whole_at = now.nanoseconds;
        return;
    }
    struct audit audit = {.watch = watch,
                          .history = history,
                          .ledger = ledger,
                          .now = now,
                          .down = node_set_minus(node_set_first(cluster->founder_count), running),
                          .since = since,
                          .allowed = time_to_collect(history),
                          .skew = truth_clock_skew(history, WHOLE_RUN)};
    if (audit.skew >= duration_of_seconds(SKEW_SECONDS_MAX).nanoseconds)
        return;
    if (truth_last_loss(history) < watch->whole_at)
        check_keys(&audit, steady);
    check_shed(&audit, running);
}
