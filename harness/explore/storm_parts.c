#include "harness/explore/storm_parts.h"

#include "harness/explore/storm.h"

#include <stddef.h>

/* Few keys make requests race. Many keys keep a lost write from being overwritten. */
#define HOT(mix) "{keys: 1, mix: " mix "}|{keys: 4, mix: " mix "}"
#define WARM(mix) "{keys: 12, mix: " mix "}|{keys: 60, distribution: zipf, mix: " mix "}"
#define COLD(mix) "{keys: 80, mix: " mix "}|{keys: 200, distribution: fresh, mix: " mix "}"
#define ANY(mix) HOT(mix) "|" WARM(mix) "|" COLD(mix)

#define TINY_STORE                                                                                 \
    {"cluster.store.memtable", "1KiB|2KiB|4KiB"}, {"cluster.store.table", "1KiB|4KiB|16KiB"},      \
        {"cluster.store.block", "256|512"}, {                                                      \
        "cluster.store.cache", "0|0|1KiB|16KiB"                                                    \
    }

/* clang-format off */
#define ERASERS                                                                                    \
    {"clients+", "{name: eraser, count: 2, node: any, key_prefix: eraser, keys: 30, "              \
                 "mix: {set: 2, remove: 2, get: 1}, think_time: {low: 40ms..80ms}}"}

const struct storm_load STORM_LOADS[] = {
    {.clients = ANY("{set: 5, get: 4, remove: 1}"), .audits = "~|~|set|remove"},
    {.traits = THEME_SLOPPY,
     .clients = WARM("{set: 6, get: 2, remove: 1}") "|" COLD("{set: 6, get: 2, remove: 1}"),
     .audits = "~|~|set"},
    {.traits = THEME_OVERLAP | THEME_STRICT,
     .clients = HOT("{set: 4, get: 6, remove: 1}") "|" WARM("{set: 4, get: 6, remove: 1}"),
     .audits = "~|~|set"},
    {.traits = THEME_OVERLAP | THEME_STRICT | THEME_DURABLE,
     .clients = HOT("{set: 3, get: 7}") "|" WARM("{set: 4, get: 6}"), .audits = "~"},
    {.clients = ANY("{put: 6, read: 2, merge: 1, delete: 1}"), .audits = "~|~|put|merge"},
    {.traits = THEME_OVERLAP,
     .clients = ANY("{set: 3, put: 3, remove: 1, delete: 1, get: 2, read: 2}"), .audits = "~"},
    {.clients = WARM("{set: 4, remove: 3, get: 2}") "|" COLD("{set: 4, remove: 3, get: 2}") "|"
                WARM("{put: 4, delete: 3, read: 1}") "|" COLD("{put: 4, delete: 3, read: 1}"),
     .audits = "~"},
    {.traits = THEME_UPDATES,
     .clients = HOT("{incr: 6, decr: 1, get: 2}") "|"
                WARM("{incr: 6, multi: 1, reset: 1, remove: 1, get: 2}"),
     .audits = "~|incr"},
    {.traits = THEME_UPDATES,
     .clients = WARM("{set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}") "|"
                COLD("{set: 4, expire: 4, persist: 1, keepttl: 1, getex: 2, get: 2}") "|"
                "{keys: 30, context: none, mix: {put: 4, expire: 1, read: 2}}",
     .ttl = "100ms..1600ms", .audits = "~|pttl|persist"},
    {.traits = THEME_UPDATES,
     .clients = WARM("{setnx: 5, setxx: 1, getset: 1, getdel: 2, get: 2}") "|" COLD("{setnx: 1}"),
     .audits = "~|setnx"},
    {.traits = THEME_UPDATES | THEME_CONSENSUS,
     .clients = HOT("{cas: 4, setnx: 1, delifeq: 1, watch: 2, get: 5}") "|"
                HOT("{incr: 5, get: 4}") "|"
                WARM("{cas: 3, set: 1, remove: 2, watch: 2, incr: 2, get: 5}") "|"
                "{keys: 6, ttl: 20ms..640ms, mix: {cas: 3, watch: 2, incr: 2, expire: 2, get: 5}}|"
                "{keys: 1, ttl: 40ms..320ms, mix: {setnx: 1, get: 10}}|"
                "{keys: 2, ttl: 40ms..320ms, mix: {setnx: 1, cas: 1, get: 12}}",
     .audits = "~|setnx",
     .settings = {{"cluster.node_settings+", "{nodes: n1, clock: {offset: 40ms..320ms}}|"
                                             "{nodes: n2, clock: {offset: -100ms}}|~"},
                  /* So an owner often holds a value that is not chosen. */
                  {"network.link.messages+", "~|{kinds: write, latency: {kind: pareto, "
                                             "low: 10ms..40ms, high: 4s, shape_hundredths: 60}}"}}},
};

const char *const STORM_GUSTS[] = {
    "{kind: partition}",
    "{kind: partition}",
    "{kind: cut}",
    "{kind: cut, to: all, from: random}",
    "{kind: crash}",
    "{kind: crash, how: power}",
    "{kind: crash, nodes: all, for: 10ms..40ms}",
    "{kind: stop}",
    "{kind: pause}|{kind: pause}|{kind: suspend}",
    "{kind: link, link: {latency: {low: 20ms..640ms}}}",
    "{kind: link, from: all, to: all, link: {loss: 1/16}}|{kind: link, link: {flip: 1/4}}",
    "{kind: flap, period: 20ms..160ms}",
    "{kind: slow, step_cost: {low: 1ms..16ms}}",
};

const char STORM_STRIKES[] =
    "{kind: crash, nodes: marked}|{kind: crash, how: power, nodes: marked, for: 10ms..80ms}|"
    "{kind: crash}|{kind: pause, nodes: marked}|{kind: cut, from: marked, to: all}|"
    "{kind: partition, groups: [marked, rest]}|"
    "{kind: disk, nodes: marked, disk: {sync_latency: {low: 100ms..400ms}}}|"
    "{kind: disk, nodes: marked, disk: {refusal: 1/1}}";

/* Where two set the same key, the later one wins. */
const struct storm_feature STORM_FEATURES[] = {
    {.percent = 100,
     .settings = {{"cluster.request_timeout", "200ms"},
                  {"cluster.gossip_interval", "40ms..100ms"},
                  {"cluster.suspect_after", "150ms..300ms"},
                  {"cluster.dead_after", "200ms..800ms"},
                  {"cluster.reconnect_after", "10ms..80ms"},
                  {"cluster.restart_after_halt", "50ms..400ms"}}},

    /* Ordinary values lie in value tables. */
    {.percent = 6, .settings = {TINY_STORE, {"cluster.limits.inline_value", "64"}}},

    /* Value tables whose garbage is collected, and which rot meanwhile. */
    {.weight = 8,
     .settings = {TINY_STORE, {"cluster.limits.inline_value", "64"},
                  {"clients+", "{name: large, count: 3, node: any, key_prefix: large, keys: 30, "
                               "value_size: 200, values: random, mix: {set: 6, get: 3, remove: 1}, "
                               "think_time: {low: 30ms..60ms}}"}},
     .faults = "{kind: disk, disk: {bit_rot: 1/8}}|{kind: bit_rot, files: table, bits: 8}|"
               "{when: {mark: values_relocated}, kind: crash, how: power}",
     .faults_max = 6, .harms_disk = true},

    /* Owners that compete for a key, and promises that no value follows. */
    {.weight = 8, .traits = THEME_UPDATES | THEME_CONSENSUS,
     .settings = {{"cluster.limits.requests", "~|16"},
                  {"clients+", "{name: rivals, count: 6, node: any, key_prefix: rivals, keys: 1, "
                               "mix: {incr: 2, get: 1}, think_time: {low: 40ms..160ms}}"},
                  {"clients+", "{name: wide, count: 6, node: any, key_prefix: wide, keys: 400, "
                               "mix: {setnx: 1}, think_time: {low: 40ms..160ms}}"},
                  {"network.link.messages+", "{kinds: write, latency: {kind: pareto, "
                                             "low: 20ms..60ms, high: 4s, shape_hundredths: 60}}"}},
     .faults = "{kind: partition, groups: [n1, n2], for: 800ms..2400ms}|"
               "{kind: partition, groups: [n2, n3], for: 800ms..2400ms}|"
               "{when: {mark: proposal_stored}, kind: cut, from: marked, to: all}",
     .faults_max = 6},

    /* A member is given up or loses keys while writes and hints for it are on their way. */
    {.weight = 12, .traits = THEME_SLOPPY,
     .settings = {{"network.link.messages+", "{kinds: put write, latency: {kind: pareto, "
                                             "low: 8ms..32ms, high: 4s, shape_hundredths: 80}}"},
                  {"disk.read_latency", "{low: 1ms, high: 16ms..64ms}"},
                  {"faults+", "{at: 300ms..600ms, for: 2s..4s, kind: crash, nodes: n2}"},
                  {"faults+", "{at: 1s..2s, kind: lose, nodes: n2}|"
                              "{at: 700ms..1400ms, kind: reweigh, nodes: all}"}},
     .faults = "{kind: keyspaces}|{kind: reweigh}|{kind: join}|"
               "{when: {mark: map_synced}, kind: crash, nodes: marked}",
     .faults_max = 6, .comes_early = true},

    /* Messages take so long that a fault mostly finds some on their way. */
    {.percent = 100,
     .settings = {{"cluster.partitions", "1|2|4"},
                  {"cluster.anti_entropy_interval", "200ms..800ms"},
                  {"cluster.handoff_interval", "100ms..800ms"},
                  {"cluster.hedge_after", "2ms..32ms|16ms..100ms|16ms..100ms|0"},
                  {"network.connection_timeout", "300ms..2400ms"},
                  {"network.link.latency", "{low: 1ms..12ms}|{low: 200us, high: 4ms..24ms}"}}},

    /* Keys that are written once, and deletes that keep tombstone GC going under any load. */
    {.percent = 50,
     .settings = {{"clients+", "{name: side, count: 2, node: any, key_prefix: side, keys: 100, "
                               "distribution: fresh, mix: {set: 4, remove: 1, get: 2}, "
                               "think_time: {low: 60ms..240ms}}"}}},

    /* Repairs that come late or never, so that they hide nothing. */
    {.percent = 20,
     .settings = {{"cluster.anti_entropy_interval", "0|2s..8s"},
                  {"cluster.handoff_interval", "100ms..800ms|2s..8s"},
                  {"cluster.read_repair", "false"}}},

    /* Partitions that move. */
    {.weight = 35, .percent = 15,
     .faults = "{kind: join}|{kind: join}|{kind: leave}|{kind: leave}|{kind: lose}|{kind: replace}|"
               "{kind: reweigh}|{kind: keyspaces}",
     .faults_max = 3, .comes_early = true},

    /* Changes of the map that compete, and that overtake requests which wait for a disk. */
    {.weight = 18,
     .settings = {TINY_STORE, {"disk.read_latency", "{low: 1ms, high: 16ms..64ms}"},
                  {"disk.sync_latency", "{low: 1ms, high: 4ms..32ms}"}},
     .faults = "{kind: reweigh}|{kind: keyspaces}|{kind: keyspaces}|{kind: join}|{kind: leave}",
     .faults_max = 8, .comes_early = true},

    {.weight = 12, .percent = 5, .traits = THEME_DATACENTRES,
     .faults = "{kind: datacentre_outage}", .faults_max = 4},

    /* Damage, and tables for it to hit. */
    {.weight = 22,
     .settings = {TINY_STORE},
     .faults = "{kind: bit_rot}|{kind: bit_rot, files: table, bits: 8}|{kind: bad_sector}|"
               "{kind: disk}",
     .faults_max = 9, .harms_disk = true},

    /* A disk that comes back empty or old. */
    {.weight = 20,
     .faults = "{kind: disk_wipe}|{kind: disk_wipe}|{kind: disk_rollback}|{kind: restore}",
     .faults_max = 4, .harms_disk = true},

    {.weight = 12, .percent = 8,
     .faults = "{kind: backup}|{kind: backup}|{kind: checkpoint}", .faults_max = 4},

    /* Messages that come after their request has ended, and after later ones. */
    {.weight = 25,
     .settings = {{"network.link.messages+",
                   "{kinds: write, latency: {kind: pareto, low: 4ms..32ms, high: 4s, "
                   "shape_hundredths: 100}}|"
                   "{kinds: put put_reply write write_reply read read_reply, "
                   "latency: {kind: pareto, low: 2ms..16ms, high: 4s, shape_hundredths: 100}}|"
                   "{kinds: write_reply read_reply, "
                   "latency: {kind: exponential, mean: 8ms..64ms}}"}},
     .faults = "{kind: link, for: 400ms..3200ms, link: {latency: {low: 50ms..400ms}}}",
     .faults_max = 2},

    /* Slow disks. */
    {.weight = 25, .percent = 10, .traits = THEME_DURABLE,
     .settings = {{"disk.sync_latency", "{low: 1ms, high: 8ms..64ms}"},
                  {"disk.write_latency", "~|{low: 100us, high: 2ms..16ms}"},
                  {"disk.unsynced", "lost|lost|drawn"}},
     .faults = "{kind: disk, disk: {sync_latency: {low: 50ms..800ms}}}|"
               "{kind: disk, disk: {write_latency: {low: 20ms..320ms}}}",
     .faults_max = 6},

    /* A store that flushes and compacts all the time, and whose reads wait for the disk. */
    {.weight = 20,
     .settings = {TINY_STORE, {"disk.read_latency", "~|{low: 100us, high: 2ms..32ms}"}},
     .faults = "{kind: disk, disk: {read_latency: {low: 20ms..320ms}}}", .faults_max = 3},

    /* A busy store that works as a large one does: in pieces, and with indexes in parts. */
    {.weight = 8,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB"}, {"cluster.store.table", "512|1KiB"},
                  {"cluster.store.block", "128|256"}, {"cluster.store.cache", "0|1KiB|16KiB"},
                  {"cluster.fixed_limits", "{compaction_piece: 1KiB, manifest: 1KiB}|"
                                           "{compaction_piece: 1KiB, table_index: 32}"},
                  {"clients+", "{name: busy, count: 3, node: any, key_prefix: busy, keys: 150, "
                               "value_size: 120, values: random, mix: {set: 6, get: 2, remove: 1}, "
                               "think_time: {low: 30ms..60ms}}"}},
     .faults = "{kind: crash, how: power}|{kind: crash}|{kind: checkpoint}", .faults_max = 4},

    /* More reads wait for the disk than a store takes, so that it rightly answers -BUSY. */
    {.weight = 4,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB"}, {"cluster.store.cache", "0"},
                  {"disk.read_latency", "{low: 1ms, high: 4ms..16ms}"},
                  {"cluster.fixed_limits.block_waiters", "1|2|4"},
                  {"expect.availability", "off"}}},

    /* Disks and memory that run out. */
    {.weight = 10,
     .settings = {{"cluster.limits.hints", "~|256|4KiB"}, {"cluster.flow_control", "true|~"}},
     .faults = "{kind: disk, for: 200ms..1600ms, disk: {capacity: 4KiB}}|"
               "{kind: disk, for: 200ms..1600ms, disk: {capacity: 4KiB, reports_free_space: true}}|"
               "{kind: disk, disk: {refusal: 1/2}}|{kind: short_memory}",
     .faults_max = 4},

    /* A crowd of clients at one node, while that node or another is slow. */
    {.weight = 10, .seconds_min = 4,
     .settings = {{"clients+", "{name: crowd, count: 40, nodes: n1, failover: false, "
                               "key_prefix: crowd, keys: 30, mix: {set: 3, get: 2}, "
                               "think_time: {low: 1ms, high: 100ms}, start: 2500ms, stop: 3100ms}"},
                  {"cluster.limits.requests", "~|~|16|32"},
                  {"faults+", "{at: 2.4s, for: 1s, kind: disk, nodes: n2, "
                              "disk: {write_latency: 100ms..400ms}}|"
                              "{at: 2.4s, for: 1s, kind: slow, nodes: n2, step_cost: 2ms..16ms}|"
                              "{at: 2.4s, for: 1s, kind: slow, nodes: n1, step_cost: 1ms..4ms}"}}},

    /* A member that stays away, or slow, until the others do without it. */
    {.weight = 22, .seconds_min = 5,
     .faults = "{kind: crash, nodes: random, for: 2s..4s}|"
               "{kind: crash, nodes: random, for: 2s..4s}|"
               "{kind: partition, groups: [random, rest], for: 2s..4s}|"
               "{kind: slow, nodes: random, step_cost: 2ms..8ms, for: 2s..4s}|"
               "{kind: disk, nodes: random, disk: {read_latency: 1s..2s}, for: 2s..4s}",
     .faults_max = 1, .comes_early = true},

    /* Clocks that differ and jump. */
    {.weight = 25, .percent = 15,
     .settings = {{"cluster.node_settings+", "{nodes: n1, clock: {offset: 100ms..100s}}|"
                                             "{nodes: n2, clock: {offset: -2s}}|~"}},
     .faults = "{kind: clock_step}|{kind: clock_step, by: 100ms..3200ms}|"
               "{kind: clock_step, by: -1s}|{kind: clock_freeze}|{kind: clock_drift}",
     .faults_max = 4},

    /* Walks over all keys. */
    {.weight = 12, .percent = 5,
     .settings = {{"cluster.scan", "cluster"},
                  {"clients+", "{name: walker, node: any, keys: 1, mix: {scan: 1, keys: 2}, "
                               "think_time: {low: 50ms..200ms}}"}}},

    /* Values that need room, and several messages. */
    {.weight = 8,
     .settings = {{"clients+", "{name: bulk, count: 2, node: any, key_prefix: bulk, keys: 6, "
                               "value_size: 24KiB, mix: {set: 1, get: 2}, "
                               "think_time: {low: 200ms..400ms}}"},
                  {"cluster.store.log_segment", "64KiB"}}},

    /* Nodes that join by themselves. */
    {.weight = 10,
     .settings = {{"cluster.auto_commit_after", "100ms..800ms"}},
     .faults = "{kind: arrive}|{kind: arrive}|{kind: short_memory, for: 800ms..1600ms}",
     .faults_max = 4, .comes_early = true},

    /* So many starts that version vectors are pruned, and the shares of counters folded. */
    {.weight = 12, .seconds_min = 5,
     .settings = {{"clients+", "{name: steady, count: 3, node: any, key_prefix: steady, keys: 1, "
                               "mix: {incr: 1}, think_time: {low: 20ms..60ms}}|"
                               "{name: steady, count: 3, node: any, key_prefix: steady, keys: 1, "
                               "mix: {put: 1}, think_time: {low: 20ms..60ms}}"}},
     .faults = "{kind: rolling_restart, nodes: all, period: 60ms..160ms, for: 10ms}",
     .faults_max = 14},

    /* Whole trees, batches of keys and of hints, and a fault while they are on their way. */
    {.weight = 12,
     .settings = {{"cluster.partitions", "1"},
                  {"clients+", "{name: loader, count: 10, node: any, key_prefix: loader, "
                               "keys: 200, distribution: fresh, value_size: 400, mix: {set: 1}, "
                               "think_time: {low: 1ms}, stop: 700ms}"},
                  {"faults+", "{at: 900ms, for: 50ms, kind: disk_wipe, nodes: n2}|"
                              "{at: 150ms, for: 700ms, kind: crash, nodes: n2}"},
                  {"faults+", "{at: 900ms, when: {mark: tree_fetched_whole, delay: 10ms..60ms}, "
                              "kind: cut, from: marked, to: all}"},
                  {"faults+", "{at: 800ms, when: {mark: hint_removed, occurrence: 3}, "
                              "kind: cut, from: marked, to: all}"}}},

    /* Values that expire while a member is away, its disk is full, or all clocks go back. */
    {.weight = 14, .seconds_min = 5,
     .settings = {{"clients+", "{name: sessions, count: 3, node: any, key_prefix: sessions, "
                               "keys: 20, value_size: 200, ttl: 50ms..400ms, "
                               "mix: {set: 4, expire: 2, remove: 1}, "
                               "think_time: {low: 40ms..120ms}}"},
                  {"faults+", "{at: 1s..2s, for: 3s..4s, kind: crash, nodes: random}|"
                              "{at: 1s..2s, for: 3s..4s, kind: crash, nodes: random}|"
                              "{at: 1s..2s, for: 2s, kind: disk, nodes: random, "
                              "disk: {capacity: 48KiB, reports_free_space: true}}"},
                  {"faults+", "{at: 1s, when: {mark: expiry_cutoff_passed}, kind: clock_step, "
                              "nodes: marked, by: -3s}"}}},

    /* A move in which a node crashes, or its disk or its links fail, as it learns a map. */
    {.weight = 14,
     .settings = {{"faults+", "{at: 500ms..1s, kind: reweigh, nodes: all}"}},
     .faults = "{when: {mark: map_synced}, kind: crash, nodes: marked}|"
               "{when: {mark: map_learnt}, kind: disk, nodes: marked, disk: {refusal: 1/1}}|"
               "{when: {mark: map_learnt}, kind: disk, nodes: marked, "
               "disk: {sync_latency: {low: 100ms..400ms}}}|"
               "{when: {mark: paxos_map_chosen}, kind: partition, groups: [marked, rest]}|"
               "{when: {mark: sender_has_newer_map}, kind: pause, nodes: marked}",
     .faults_max = 9, .comes_early = true},

    /* A fault in the middle of a request that has already met trouble. */
    {.weight = 25,
     .faults = "{when: {mark: read_repairs_first}, kind: cut, from: marked, to: all}|"
               "{when: {mark: read_repairs_first}, kind: disk, nodes: all, disk: {refusal: 1/1}}|"
               "{when: {mark: write_meets_newer}, kind: pause, nodes: all}|"
               "{when: {mark: write_forwarded}, kind: stop, nodes: marked}|"
               "{when: {mark: read_hedged}, kind: stop, nodes: marked}|"
               "{when: {mark: hint_stored, delay: 50ms}, kind: crash, how: power, nodes: marked}",
     .faults_max = 8},

    /* Clients that take no replies. */
    {.weight = 7, .faults = "{kind: stalled_readers, for: 400ms..1200ms}", .faults_max = 1},

    /* A rolling upgrade. */
    {.weight = 8, .percent = 3,
     .settings = {{"cluster.node_settings+", "{nodes: all, old_program: true, old_version: 8}|"
                                             "{nodes: all, old_program: true, old_version: 10}|"
                                             "{nodes: n1, old_program: true, old_version: 8}"},
                  {"faults+", "{at: 500ms..2s, for: 20ms..160ms, kind: upgrade, nodes: all}"}},
     .faults = "{kind: raise_version}|{kind: raise_version}|{kind: upgrade}|{kind: downgrade}",
     .faults_max = 4},

    /* Merkle trees that claim lost keys, and scrubs that find them. */
    {.weight = 8,
     .settings = {{"cluster.scrub_interval", "~|400ms..3200ms"}},
     .faults = "{kind: wrong_tree, for: 100ms..3200ms}", .faults_max = 2, .harms_disk = true},

    /* Nodes at new addresses, strangers at the old ones, and links that are replaced. */
    {.weight = 8,
     .faults = "{kind: move}|{kind: readdress}|{kind: copy}|{kind: other_cluster}|"
               "{kind: wrong_secret}|{kind: change_secret, nodes: all}|{kind: relink}",
     .faults_max = 4},

    /* A node leaves while its own disk, or that of another, stays full. */
    {.weight = 10, .seconds_min = 4,
     .settings = {{"faults+", "{at: 200ms..400ms, for: 800ms..1600ms, kind: crash, nodes: n1}"},
                  {"faults+", "{at: 600ms..1200ms, for: 3s..4s, kind: disk, nodes: n1 n2, "
                              "disk: {capacity: 48KiB, reports_free_space: true}}|"
                              "{at: 600ms..1200ms, for: 3s..4s, kind: disk, nodes: n2, "
                              "disk: {capacity: 4KiB, reports_free_space: true}}"}},
     .faults = "{kind: replace, from: n2}|{kind: leave, nodes: n2}|{kind: join}",
     .faults_max = 1, .comes_early = true},

    /* Tombstone GC without a dead member, which then returns with its old values and hints. */
    {.weight = 10, .seconds_min = 6, .traits = THEME_SLOPPY,
     .settings = {{"cluster.anti_entropy_interval", "100ms..200ms"},
                  {"cluster.dead_after", "200ms"},
                  ERASERS,
                  {"faults+", "~|{at: 300ms, for: 600ms..1200ms, kind: pause, nodes: n1}"},
                  {"faults+", "{at: 800ms..1600ms, for: 4s..7s, kind: crash, nodes: n2}"}}},

    /* A disk or a link that hangs for longer than the engine's longest waits. */
    {.weight = 6,
     .faults = "{kind: disk, nodes: random, for: 1s, disk: {write_latency: 3s..6s}}|"
               "{kind: link, for: 2s..4s, link: {bandwidth: 4KiB}}|"
               "{when: {mark: session_pushes}, kind: disk, nodes: random, for: 1s, "
               "disk: {sync_latency: 3s..6s}}",
     .faults_max = 1, .comes_early = true},

    /* Clients that ask the cluster which node to use. */
    {.percent = 8,
     .settings = {{"clients+", "{name: guided, count: 2, key_prefix: guided, keys: 8, "
                               "discovery: sentinel_events, think_time: {low: 100ms..200ms}}|"
                               "{name: guided, count: 2, key_prefix: guided, keys: 8, "
                               "discovery: cluster, think_time: {low: 100ms..200ms}}"}}},

    /* Pipelined writes that share a round of consensus. */
    {.weight = 6, .traits = THEME_UPDATES | THEME_CONSENSUS,
     .settings = {{"clients+", "{name: piped, count: 3, node: any, key_prefix: piped, keys: 2, "
                               "pipelined: true, think_time: {low: 40ms..160ms}, "
                               "mix: {set: 1, cas: 2, incr: 2, remove: 1, get: 3}}"}}},

    /* Voters that lose their memory or their disk between two steps of a round. */
    {.weight = 10, .traits = THEME_UPDATES | THEME_CONSENSUS,
     .settings = {{"clients+", "{name: voters, count: 4, node: any, key_prefix: voters, keys: 2, "
                               "mix: {incr: 2, get: 1}, think_time: {low: 30ms..120ms}}"}},
     .faults = "{when: {mark: ballot_promised, delay: 1ms..16ms}, kind: crash, for: 2ms..16ms}|"
               "{when: {mark: ballot_accepted, delay: 1ms..16ms}, kind: disk_wipe, for: 2ms..16ms}",
     .faults_max = 4, .harms_disk = true},

    /* A disk that comes back empty or old after the others have collected its tombstones. */
    {.weight = 12, .seconds_min = 5,
     .settings = {{"cluster.anti_entropy_interval", "100ms..200ms"}, ERASERS,
                  {"faults+", "{at: 400ms..800ms, for: 10ms, kind: disk_snapshot, nodes: n1}"},
                  {"faults+", "~|{at: 2s, kind: clock_step, nodes: n1, by: -1m}"},
                  {"faults+", "{at: 2s, when: {mark: tombstone_collected, delay: 10ms..320ms}, "
                              "for: 20ms, kind: disk_rollback, nodes: n1}|"
                              "{at: 2s, when: {mark: tombstone_collected, delay: 10ms..320ms}, "
                              "for: 20ms, kind: disk_wipe, nodes: n1}"}}},

    /* Many partitions, so that a node is in sync for some and behind for others. */
    {.percent = 10, .settings = {{"cluster.partitions", "8|16"}}},
};
/* clang-format on */

const uint32_t STORM_LOAD_COUNT = sizeof STORM_LOADS / sizeof STORM_LOADS[0];
const uint32_t STORM_GUST_COUNT = sizeof STORM_GUSTS / sizeof STORM_GUSTS[0];
const uint32_t STORM_FEATURE_COUNT = sizeof STORM_FEATURES / sizeof STORM_FEATURES[0];
_Static_assert(sizeof STORM_FEATURES / sizeof STORM_FEATURES[0] <= STORM_FEATURES_MAX,
               "a storm has a bit for each");
