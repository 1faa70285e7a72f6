# Every start begins new shares of a counter, and updates fold the old ones into a base. Here n3
# counts alone behind a partition. Later it returns with a disk from before the folds, and n2 with
# none.
name: counters_outlive_restarts
proves: a counter stays small over restarts, and folding loses no increment and counts none twice
duration: 22s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  reconnect_after: 50ms
  handoff_interval: 300ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: near, count: 2, nodes: n1 n2, node: any, rate: 15, keys: 2, ttl: 1h..2h,
     mix: {incr: 6, decr: 1, expire: 1, get: 1}}
  - {name: far, nodes: n3, rate: 10, keys: 2, mix: {incr: 1}}
faults:
  - {at: 1s, for: 50ms, kind: disk_snapshot, nodes: n3}
  - {at: 2s, for: 6s, kind: partition, groups: [n1 n2 near, n3 far]}
  - {at: 7s, for: 50ms, kind: crash, nodes: n1 n2}
  - {repeat: 5, of: {at: 300ms..1800ms, for: 20ms, kind: stop, nodes: all}}
  - {repeat: 8, of: {at: 9s..11s, for: 50ms, kind: crash, nodes: all, how: {one_of: [kill, power]}}}
  - {at: 12s, for: 50ms, kind: disk_rollback, nodes: n3}
  - {at: 12s, for: 1s..2s, kind: partition, groups: [n1 n2 near, n3 far]}
  - {at: 16s, for: 50ms, kind: disk_wipe, nodes: n2}
  - {at: 17s, for: 50ms, kind: crash, nodes: n1}
expect:
  marks: [shares_folded]
  figures:
    - {figure: shares_max, at_least: 12}
    - {figure: shares_at_end_max, at_most: 16}
