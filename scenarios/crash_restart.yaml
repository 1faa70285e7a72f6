# Proves that with sync: always what was acknowledged survives every loss of power, under load,
# again and again: the log is synced before the acknowledgement, and recovery reads all of it. Keys
# under "single:" have one copy only, so that no other replica can make up for a write that was
# acknowledged too early; syncs take long, so that every crash meets some under way.
name: crash_restart
proves: what was acknowledged as durable survives losses of power, with no other copy to help
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 2s
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 8KiB}
disk:
  sync_latency: {kind: uniform, low: 5ms, high: 40ms}
clients:
  - {name: single, count: 6, rate: 120, in_flight: 4, start: 1s, keys: 30, key_prefix: "single:", node: any, timeout: 500ms, mix: {read: 1, put: 4, delete: 1}}
  - {name: client, count: 2, rate: 30, in_flight: 4, start: 1s, keys: 15, node: any, mix: {read: 2, put: 4, delete: 1}}
faults:
  - {at: 3s..4s, for: 300ms, kind: crash, how: power, nodes: all}
  - {at: 5s..6s, for: 300ms, kind: crash, how: power, nodes: "random"}
  - {at: 7s..8s, for: 300ms, kind: crash, how: power, nodes: "random:2"}
  - {at: 9s..10s, for: 300ms, kind: crash, how: power, nodes: all}
