# Proves that a node survives syncs and writes that fail now and then: what a failed sync leaves in
# doubt is made durable anew before anything more is acknowledged, so that power losses in between
# take nothing, and no node halts. There is one copy only, so that no other replica makes up for it.
name: failing_syncs
proves: a sync that fails now and then loses no write and ends no node
duration: 14s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 4, node: any, rate: 80, start: 1s, keys: 30, context: last, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 2s, for: 10s, kind: disk, nodes: all, disk: {sync_error: 1/50, write_error: 1/200}}
  - {at: 3s..4s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 5s..6s, for: 200ms, kind: crash, how: kill, nodes: all}
  - {at: 6s..7s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 8s..9s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 10s..12s, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  figures:
    - {figure: halts, at_most: 0}
    - {figure: log_restarts, at_least: 1}
