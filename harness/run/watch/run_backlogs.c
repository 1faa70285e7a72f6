/* The oracle `backlogs`: under a steady load, what a node has yet to do must level off.
 *
 * The load is steady in the longest stretch in which no group of clients starts or stops, and no
 * fault begins or ends. The backlogs are counted in the ledger, on the disk and in the inbox: the
 * node is not asked. */
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/trend.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"
#include "sim/world_load.h"
#include "sim/world_traffic.h"

#include <stdio.h>

#define BACKLOGS(X)                                                                                \
    X(HINTS, "hints")                                                                              \
    X(TOMBSTONES, "tombstones")                                                                    \
    X(EXPIRED, "expired values")                                                                   \
    X(EVENTS, "events that wait")                                                                  \
    X(DISK, "bytes on disk beyond twice the stored values")

#define AS_ENUMERATOR(enumerator, words) BACKLOG_##enumerator,
enum backlog_kind { BACKLOGS(AS_ENUMERATOR) BACKLOG_KINDS };

enum {
    SAMPLES_MAX = 256,
    COUNT_SLACK = 32,
    ENTRY_BYTES = 128, /* beside its value: key, version vector, index */
};

struct run_backlogs {
    uint32_t count;
    uint64_t at[SAMPLES_MAX];
    bool is_over, is_judged;
    uint64_t samples[][BACKLOG_KINDS][SAMPLES_MAX]; /* by node */
};

/* --- samples ---------------------------------------------------------------------------------- */

static bool has_expired(const struct copy *copy, const struct version *version, uint64_t wall) {
    const struct holding *held =
        version->generation == NULL ? NULL : generation_held_by(version->generation, copy);
    return held != NULL && held->dating.deadline != 0 && held->dating.deadline <= wall;
}

/* Returns how many values the copy has. */
static uint64_t count_copy(const struct copy *copy, uint64_t wall, uint64_t *backlogs) {
    uint64_t values = 0;
    backlogs[BACKLOG_HINTS] += copy->target != AS_DATA;
    for (uint32_t i = 0; i < copy->siblings.count; i++) {
        const struct version *version = copy->siblings.items[i].version;
        values += !version->deletes;
        backlogs[BACKLOG_EXPIRED] += copy->target == AS_DATA && has_expired(copy, version, wall);
    }
    backlogs[BACKLOG_TOMBSTONES] += copy->target == AS_DATA && values == 0;
    return values;
}

static uint64_t largest_value(const struct scenario *scenario) {
    uint64_t most = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        uint64_t high = scenario->groups[i].value_size.high;
        most = high > most ? high : most;
    }
    return most;
}

static void take_sample(struct run *run) {
    const struct ledger *ledger = claims_ledger(run_claims(run));
    uint64_t now = world_now(run->world).nanoseconds;
    uint64_t wall = run->scenario->world.epoch.milliseconds + now / 1000000;
    uint64_t backlogs[SCENARIO_NODES_MAX][BACKLOG_KINDS] = {0}, values[SCENARIO_NODES_MAX] = {0};
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            const struct copy *copy = &ledger->keys[key].copies.items[i];
            values[copy->node] += count_copy(copy, wall, backlogs[copy->node]);
        }
    }
    uint64_t dead_keys = 0, *most_dead = &run->history->figures[FIGURE_DEAD_KEYS_MAX];
    for (uint32_t node = 0; node < run->scenario->cluster.node_count; node++) {
        dead_keys += backlogs[node][BACKLOG_TOMBSTONES] + backlogs[node][BACKLOG_EXPIRED];
        uint64_t used = world_disk_used(run->world, node);
        uint64_t needed = 2 * values[node] * (largest_value(run->scenario) + ENTRY_BYTES);
        backlogs[node][BACKLOG_DISK] = used > needed ? used - needed : 0;
        backlogs[node][BACKLOG_EVENTS] = world_events_waiting(run->world, node);
        for (uint32_t kind = 0; kind < BACKLOG_KINDS; kind++)
            run->backlogs->samples[node][kind][run->backlogs->count] = backlogs[node][kind];
    }
    *most_dead = dead_keys > *most_dead ? dead_keys : *most_dead;
    run->backlogs->at[run->backlogs->count++] = now;
}

/* --- the verdict ------------------------------------------------------------------------------ */

static bool is_between(uint64_t at, uint64_t from, uint64_t until) {
    return at >= from && at < until;
}

static bool load_changes(const struct run *run, uint64_t from, uint64_t until) {
    bool changes = false;
    for (uint32_t i = 0; i < run->scenario->group_count; i++) {
        const struct client_group *group = &run->scenario->groups[i];
        changes |= is_between(group->start.nanoseconds, from, until) ||
                   is_between(scenario_stop_of(run->scenario, group).nanoseconds, from, until);
    }
    for (uint32_t i = 0; i < run->next_action; i++)
        changes |= is_between(run->schedule.items[i].at, from, until);
    return changes;
}

struct stretch {
    uint32_t first, count; /* of the samples */
};

static struct stretch find_steady(const struct run *run) {
    const struct run_backlogs *backlogs = run->backlogs;
    struct stretch longest = {0}, present = {0};
    for (uint32_t i = 0; i < backlogs->count; i++) {
        if (i > 0 && load_changes(run, backlogs->at[i - 1], backlogs->at[i]))
            present = (struct stretch){.first = i};
        present.count++;
        longest = present.count >= longest.count ? present : longest;
    }
    return longest;
}

/* The manual allows dead bytes of a minute and a half of the present writes. */
static uint64_t tolerated_dead_bytes(const struct run *run) {
    enum { TOLERATED_MILLISECONDS = 90000 };
    uint64_t written = run->history->write_count * (largest_value(run->scenario) + ENTRY_BYTES);
    return written * TOLERATED_MILLISECONDS / (run->scenario->duration.nanoseconds / 1000000);
}

static void judge_node(struct run *run, uint32_t node, struct stretch steady) {
#define AS_WORDS(enumerator, words) words,
    static const char *const WORDS[] = {BACKLOGS(AS_WORDS)};
    const struct store_config *store = &run->nodes[node].config.store;
    const uint64_t *at = &run->backlogs->at[steady.first];
    /* Files come and go whole. */
    uint64_t disk_slack =
        2 * (store->log_segment_bytes + store->memtable_bytes) + tolerated_dead_bytes(run);
    for (uint32_t kind = 0; kind < BACKLOG_KINDS; kind++) {
        struct trend trend =
            trend_of(&run->backlogs->samples[node][kind][steady.first], steady.count,
                     kind == BACKLOG_DISK ? disk_slack : COUNT_SLACK);
        if (!trend.grows)
            continue;
        struct violation *violation =
            VIOLATION(ORACLE_BACKLOGS, world_now(run->world), .node = named(node));
        (void)snprintf(violation->rule, sizeof violation->rule, "%s do not level off", WORDS[kind]);
        history_fail(run->history, violation,
                     "the %s of %s do not level off under the steady load from %.3f s to %.3f s: "
                     "at most %llu in its second quarter, at least %llu in its last",
                     WORDS[kind], run->scenario->cluster.nodes[node].name, (double)at[0] / 1e9,
                     (double)at[steady.count - 1] / 1e9, (unsigned long long)trend.early_peak,
                     (unsigned long long)trend.late_trough);
    }
}

static void judge(struct run *run) {
    struct stretch steady = find_steady(run);
    run->backlogs->is_over = true;
    run->backlogs->is_judged = steady.count >= TREND_SAMPLES_MIN;
    for (uint32_t i = 0; run->backlogs->is_judged && i < run->scenario->cluster.node_count; i++)
        judge_node(run, i, steady);
}

void run_watch_backlogs(struct run *run) {
    if (run->scenario->expect.modes[ORACLE_BACKLOGS] == ORACLE_OFF)
        return;
    size_t samples = run->scenario->cluster.node_count * sizeof *run->backlogs->samples;
    if (run->backlogs == NULL)
        run->backlogs = watcher_allocate(run, 1, sizeof *run->backlogs + samples);
    struct run_backlogs *backlogs = run->backlogs;
    uint64_t now = world_now(run->world).nanoseconds, end = run->scenario->duration.nanoseconds;
    if (backlogs->is_over)
        return;
    if (now >= end)
        judge(run);
    else if (backlogs->count == 0 || now > backlogs->at[backlogs->count - 1] + end / SAMPLES_MAX)
        take_sample(run);
}

const char *run_backlogs_obstacle(const struct run *run) {
    if (run->history->truth.has_met_liar)
        return "a node has lied";
    return run->backlogs != NULL && run->backlogs->is_over && !run->backlogs->is_judged
               ? "the load is never steady for long enough"
               : NULL;
}
