/* The modes of a storm: states of the cluster or its clients in which any fault may strike. Each is
 * drawn by itself for a quarter to a half of the storms, so that any two or three of them meet. */
#include "engine/cluster/peer_message.h"
#include "harness/explore/storm_parts.h"

enum { TIMEOUTS_MIN = 12, TIMEOUTS_MAX = 24 };

struct storm_mode {
    const char *name;
    uint32_t percent;
    uint32_t seconds_min; /* The load lasts at least this long. */
    unsigned traits;      /* These are from enum theme_trait. */
    struct theme_setting settings[THEME_SETTINGS_MAX];
};

/* clang-format off */
/* Every storm has these. Messages take so long that a fault mostly finds some on their way. */
static const struct theme_setting BASE[] = {
    {"cluster.request_timeout", "200ms"},
    {"cluster.gossip_interval", "40ms..100ms"},
    {"cluster.suspect_after", "150ms..300ms"},
    {"cluster.dead_after", "200ms..800ms"},
    {"cluster.reconnect_after", "10ms..80ms"},
    {"cluster.restart_after_halt", "50ms..400ms"},
    {"cluster.partitions", "1|1|1|2|2|2|4|4|4|8|16"},
    {"cluster.anti_entropy_interval", "200ms..800ms"},
    {"cluster.handoff_interval", "100ms..800ms"},
    {"cluster.hedge_after", "2ms..32ms|16ms..100ms|16ms..100ms|0"},
    {"cluster.auto_commit_after", "~|100ms..800ms|100ms..800ms"},
    {"network.connection_timeout", "300ms..2400ms"},
    {"network.link.latency", "{low: 1ms..12ms}|{low: 200us, high: 4ms..24ms}"},
    {"network.link.messages", "~"},
};

/* Where two modes set the same key, the later one wins. */
static const struct storm_mode MODES[] = {
    {"sloppy", 35, .traits = THEME_SLOPPY},
    {"strict", 25, .traits = THEME_OVERLAP | THEME_STRICT},
    {"linearizable", 30, .traits = THEME_UPDATES | THEME_CONSENSUS},
    {"conditional", 20, .traits = THEME_UPDATES | THEME_CONDITIONS},
    {"two_keyspaces", 25, .traits = THEME_TWO_KEYSPACES},
    {"datacentres", 25, .traits = THEME_DATACENTRES},

    /* The store flushes and compacts all the time, and reads go to the disk. */
    {"tiny_store", 45,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB|4KiB"},
                  {"cluster.store.table", "512|1KiB|4KiB|16KiB"},
                  {"cluster.store.block", "128|256|512"},
                  {"cluster.store.cache", "0|0|1KiB|16KiB"},
                  {"cluster.fixed_limits", "~|~|{compaction_piece: 1KiB, manifest: 1KiB}|"
                                           "{compaction_piece: 1KiB, table_index: 32}"}}},
    {"value_tables", 25, .settings = {{"cluster.limits.inline_value", "64"}}},
    {"slow_syncs", 30, .traits = THEME_DURABLE,
     .settings = {{"disk.sync_latency", "{low: 1ms, high: 8ms..64ms}"},
                  {"disk.write_latency", "~|{low: 100us, high: 2ms..16ms}"},
                  {"disk.unsynced", "lost|lost|drawn"}}},
    {"slow_reads", 25,
     .settings = {{"disk.read_latency", "{low: 100us, high: 2ms..32ms}"},
                  {"cluster.fixed_limits.block_waiters", "~|~|~|~|~|~|~|~|1|4"}}},
    {"scrubs", 25, .settings = {{"cluster.scrub_interval", "400ms..3200ms"}}},

    /* Some messages come after their request has ended, and after later ones. */
    {"late_messages", 30,
     .settings = {{"network.link.messages+",
                   "{kinds: write, latency: {kind: pareto, low: 4ms..32ms, high: 4s, "
                   "shape_hundredths: 80}}|"
                   "{kinds: put put_reply write write_reply read read_reply, "
                   "latency: {kind: pareto, low: 2ms..16ms, high: 4s, shape_hundredths: 100}}|"
                   "{kinds: write_reply read_reply, "
                   "latency: {kind: exponential, mean: 8ms..64ms}}"}}},
    {"skewed_clocks", 30,
     .settings = {{"cluster.node_settings+", "{nodes: n1, clock: {offset: 40ms..320ms}}|"
                                             "{nodes: n1, clock: {offset: 100ms..100s}}|"
                                             "{nodes: n2, clock: {offset: -100ms}}|"
                                             "{nodes: n2, clock: {offset: -2s}}"}}},

    /* Repairs come late or never, so that they hide nothing. */
    {"late_repairs", 25,
     .settings = {{"cluster.anti_entropy_interval", "0|2s..8s"},
                  {"cluster.handoff_interval", "100ms..800ms|2s..8s"},
                  {"cluster.read_repair", "false"}}},

    /* Tombstones or expired values are collected while the faults go on. */
    {"quick_gc", 25, .seconds_min = 4,
     .settings = {{"cluster.anti_entropy_interval", "100ms..200ms"},
                  {"cluster.dead_after", "200ms"},
                  {"clients+", "{name: eraser, count: 2, node: any, key_prefix: eraser, keys: 30, "
                               "mix: {set: 2, remove: 2, get: 1}, think_time: {low: 60ms..120ms}}|"
                               "{name: eraser, count: 2, node: any, key_prefix: eraser, keys: 20, "
                               "value_size: 200, ttl: 50ms..400ms, mix: {set: 4, remove: 1}, "
                               "think_time: {low: 60ms..120ms}}"}}},

    /* A member stays away until the others do without it. */
    {"long_absence", 25, .seconds_min = 5,
     .settings = {{"faults+", "{at: 300ms..1600ms, for: 2s..5s, kind: crash, nodes: random}|"
                              "{at: 300ms..1600ms, for: 2s..5s, kind: crash, nodes: n2}|"
                              "{at: 300ms..1600ms, for: 2s..4s, kind: partition, "
                              "groups: [random, rest]}"}}},

    /* Nodes start so often that version vectors are pruned, and the shares of counters folded. */
    {"many_starts", 25, .traits = THEME_RESTARTS},

    {"rolling_upgrade", 25,
     .settings = {{"cluster.node_settings+", "{nodes: all, old_program: true}|"
                                             "{nodes: n1, old_program: true}"},
                  {"faults+", "{at: 300ms..1200ms, for: 20ms..160ms, kind: upgrade, nodes: all}"},
                  {"faults+", "{at: 1s..2s, kind: raise_version}"}}},

    /* A key that is written only once keeps a lost write from being overwritten. */
    {"fresh_keys", 50,
     .settings = {{"clients+", "{name: side, count: 2, node: any, key_prefix: side, keys: 100, "
                               "distribution: fresh, mix: {set: 4, remove: 1, get: 2}, "
                               "think_time: {low: 60ms..240ms}}"}}},

    /* Trees, hints or single values need several messages, or a crowd meets one node. */
    {"burst", 25,
     .settings = {{"clients+", "{name: bulk, count: 2, node: any, key_prefix: bulk, keys: 6, "
                               "value_size: 24KiB, mix: {set: 1, get: 2}, "
                               "think_time: {low: 200ms..400ms}}|"
                               "{name: loader, count: 10, node: any, key_prefix: loader, "
                               "keys: 200, distribution: fresh, value_size: 400, mix: {set: 1}, "
                               "think_time: {low: 10ms}, stop: 600ms}|"
                               "{name: crowd, count: 40, nodes: n1, failover: false, "
                               "key_prefix: crowd, keys: 30, mix: {set: 3, get: 2}, "
                               "think_time: {low: 1ms, high: 100ms}, start: 1800ms, stop: 2200ms}"},
                  {"cluster.store.log_segment", "64KiB"}}},
    {"low_limits", 25,
     .settings = {{"cluster.limits.hints", "~|256|4KiB"}, {"cluster.limits.requests", "16|32"}}},

    {"discovery", 25,
     .settings = {{"clients+", "{name: guided, count: 2, key_prefix: guided, keys: 8, "
                               "mix: {set: 1, get: 1}, discovery: sentinel_events, "
                               "think_time: {low: 200ms..400ms}}|"
                               "{name: guided, count: 2, key_prefix: guided, keys: 8, "
                               "mix: {set: 1, get: 1}, discovery: cluster, "
                               "think_time: {low: 200ms..400ms}}"}}},

    /* Requests arrive at a rate, whether or not earlier ones have been answered. */
    {"open_load", 30, .traits = THEME_BURSTS},
};
/* clang-format on */
static_assert(sizeof MODES / sizeof MODES[0] == STORM_MODE_COUNT, "storm.h counts the modes");

const char *storm_mode_name(uint32_t mode) {
    CHECK(mode < STORM_MODE_COUNT);
    return MODES[mode].name;
}

void storm_choose_modes(struct storm *storm) {
    storm->end = storm_between(storm, TIMEOUTS_MIN, TIMEOUTS_MAX) * STORM_TIMEOUT;
    for (uint32_t i = 0; i < STORM_MODE_COUNT; i++) {
        if (draft_below(&storm->draft, 100) >= MODES[i].percent)
            continue;
        storm->choices.has[i] = true;
        storm->draft.traits |= MODES[i].traits;
        if (storm->end < MODES[i].seconds_min * SECOND)
            storm->end = MODES[i].seconds_min * SECOND;
    }
}

void storm_apply_modes(const struct storm *storm) {
    const struct draft *draft = &storm->draft;
    for (size_t i = 0; i < sizeof BASE / sizeof BASE[0]; i++)
        draft_set(draft, draft->tree, BASE[i].path, BASE[i].alternatives);
    for (uint32_t i = 0; i < STORM_MODE_COUNT; i++) {
        if (storm->choices.has[i])
            draft_apply_settings(draft, MODES[i].settings);
    }
    /* A store that lets only a few reads wait for the disk rightly answers -BUSY. */
    if (tree_find(draft->tree, "cluster.fixed_limits.block_waiters") != NULL)
        tree_set(draft->tree, "expect.availability", "off");
}
