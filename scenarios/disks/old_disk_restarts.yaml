# n2 is told that its disk is old, and restarts before it has compared with n1. The oracles excuse
# the stale reads of a node on an old disk, so the read itself must be refused.
name: old_disk_restarts
proves: a node that was told of its old disk answers no stale read, also after a restart
duration: 10s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  store: {sync: always}
  handoff_interval: 5s
network: {connection_timeout: 300ms}
clients:
  - {name: first, nodes: n1, keys: 1}
  - {name: second, nodes: n3, keys: 1}
operations:
  - {at: 3s, client: first1, set: k0, reply: ok}
  - {at: 8s, client: second1, get: k0, reply: error}
faults:
  - {at: 1s, for: 100ms, kind: disk_snapshot, nodes: n2}
  - {at: 2500ms, for: 1500ms, kind: partition, groups: [n3, n1 n2]}
  - {at: 3500ms, for: 6s, kind: crash, nodes: n1}
  - {at: 3500ms, for: 600ms, kind: disk_rollback, nodes: n2}
  - {at: 6s, for: 300ms, kind: stop, nodes: n2}
