# Two founders start on snapshots from before a join, and take writes by the old map. Each then
# hears that its disk is old, and is killed before it gets the newer map. They must still report.
# proof: mark divergence_reported
name: old_disk_restarts_before_the_newer_map
duration: 18s
cluster:
  nodes: 5
  founders: 3
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 8
network: {link: {latency: {low: 10ms}}}
clients:
  - {name: a, count: 2, key_prefix: "lock:", keys: 4}
operations:
  - {at: 500ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 9s, client: a1, node: n2, incr: "lock:1", by: 5}
  - {at: 9200ms, client: a1, node: n2, incr: "lock:2", by: 5}
  - {at: 9400ms, client: a1, node: n2, incr: "lock:3", by: 5}
  - {at: 12s, client: a2, node: n1, incr: "lock:1"}
  - {at: 12200ms, client: a2, node: n1, incr: "lock:2"}
  - {at: 12400ms, client: a2, node: n1, incr: "lock:3"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1 n2}
  - {at: 1500ms, kind: join, nodes: n4 n5}
  - {at: 9900ms, kind: partition, groups: [n1 n2, rest], for: 3s}
  - {at: 10s, kind: disk_rollback, nodes: n1 n2, for: 100ms}
  - {when: {mark: rollback_noticed, node: n1, delay: 5ms}, kind: crash, nodes: n1, for: 500ms}
  - {when: {mark: rollback_noticed, node: n2, delay: 5ms}, kind: crash, nodes: n2, for: 500ms}
expect: {activity: off, margins: checked, marks: [divergence_reported]}
