# Proves that writes which are under way when the power fails are either there or not, and that what
# was acknowledged is there: the load goes on all the while, in flushes, compactions and syncs, and
# nodes lose their power alone, in pairs and all at once.
name: power_during_load
proves: the power may fail in the middle of any write
duration: 14s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 8KiB}
disk:
  sync_latency: {low: 2ms, high: 20ms}
clients:
  - {name: writer, count: 16, node: any, start: 1s, think_time: {low: 1ms, high: 10ms}, keys: 200, value_size: 64..2048, timeout: 500ms,
     mix: {read: 1, put: 4, set: 3, delete: 1, remove: 1}}
faults:
  - {at: 2s, for: 11s, kind: random, kinds: [crash], every: 300ms..1500ms, lasting: 100ms..600ms}
  - {at: 6s..7s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 11s..12s, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  figures:
    - {figure: operations_in_faults, at_least: 200}
    - {figure: flushes, at_least: 10}
