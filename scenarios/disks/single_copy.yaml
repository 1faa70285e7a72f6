# Proves the disk's part alone: with one copy of each key and sync: always, no other replica can
# make up for a write that was acknowledged too early, was left out at recovery, or lay in a log
# that was removed before its table was safe. Memtables and segments are so small that flushes and
# compactions run all the while.
name: single_copy
proves: a node alone loses nothing that it acknowledged, at whatever moment the power goes
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
disk:
  write_latency: {kind: uniform, low: 100us, high: 6ms}
  sync_latency: {kind: uniform, low: 500us, high: 25ms}
clients:
  - {name: client, count: 6, node: any, rate: 60, start: 1s, keys: 40, key_prefix: "c:", context: last, value_size: 20..200, mix: {read: 1, put: 4, delete: 1}}
  - {name: plain, count: 2, node: any, rate: 40, start: 1s, keys: 20, key_prefix: "p:", mix: {get: 1, set: 3, remove: 1}}
faults:
  - {at: 2s..3s, for: 300ms, kind: crash, how: power, nodes: all}
  - {at: 4s..5s, for: 300ms, kind: crash, how: power, nodes: all}
  - {at: 6s..7s, for: 300ms, kind: crash, how: kill, nodes: all}
  - {at: 8s..9s, for: 300ms, kind: crash, how: power, nodes: all}
  - {at: 10s..11s, for: 300ms, kind: crash, how: power, nodes: all}
  - {at: 12s..13s, for: 300ms, kind: crash, how: power, nodes: all}
