# Proves that a disk which is put back to a copy from before the deletes brings none of the keys
# back, although no tombstone is left anywhere that could say so. Readers ask all the time.
name: old_disk_forgotten_deletes
proves: a disk from before the deletes resurrects nothing
duration: 22s
converge_within: 90s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 300ms
  handoff_interval: 300ms
  anti_entropy_interval: 500ms
  store: {sync: interval, sync_interval: 200ms, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: maker, count: 3, node: any, rate: 100, start: 1s, stop: 4s, keys: 40, context: last, mix: {put: 1}}
  - {name: deleter, count: 3, node: any, rate: 100, start: 6s, stop: 10s, keys: 40, mix: {delete: 1}}
  - {name: reader, count: 3, node: any, rate: 100, start: 14s, keys: 40, mix: {read: 1, get: 1}}
faults:
  - {at: 4500ms, for: 500ms, kind: disk_snapshot, nodes: "pick:1"}
  - {at: 15s..17s, for: 300ms, kind: disk_rollback, nodes: "pick:1"}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 30}
    - {figure: stale_reads, at_most: 0}
