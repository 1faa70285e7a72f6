# n3 returns with an old disk, cut off and with a late clock. The others have folded the counter
# since, so a share that ended soon by n3's clock would be covered by their base.
name: counters_on_late_disks
proves: an unnoticed old disk with a late clock loses no increment of a folded counter
duration: 14s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  reconnect_after: 50ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: near, nodes: n1, rate: 20, keys: 1, mix: {incr: 1}}
  - {name: far, nodes: n3, rate: 20, keys: 1, mix: {incr: 1}}
faults:
  - {at: 1s, for: 50ms, kind: disk_snapshot, nodes: n3}
  - {repeat: 8, of: {at: 2s..6s, for: 50ms, kind: stop, nodes: all}}
  - {at: 9s, for: 3s, kind: partition, groups: [n1 n2 near, n3 far]}
  - {at: 9s, for: 200ms, kind: disk_rollback, nodes: n3}
  - {at: 9100ms, kind: clock_step, nodes: n3, by: -8s}
expect:
  marks: [shares_folded]
