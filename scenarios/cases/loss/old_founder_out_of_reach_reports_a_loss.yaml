# The founder starts on a snapshot from when it was alone, cut off from the members that have joined
# since. Its counter then replaces theirs, and the cluster ended healthy without a report.
# proof: mark divergence_reported
name: old_founder_out_of_reach_reports_a_loss
duration: 22s
cluster:
  nodes: 5
  founders: 1
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 8
clients:
  - {name: a, count: 2, key_prefix: "lock:", keys: 4}
operations:
  - {at: 200ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 14s, client: a1, node: n2, incr: "lock:1", by: 5}
  - {at: 17500ms, client: a2, node: n1, incr: "lock:1"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1}
  - {at: 1500ms, kind: join, nodes: n2}
  - {at: 1600ms, kind: join, nodes: n3}
  - {at: 1700ms, kind: join, nodes: n4}
  - {at: 1800ms, kind: join, nodes: n5}
  - {at: 15900ms, kind: partition, groups: [n1, n2..n5], for: 2s}
  - {at: 16s, kind: disk_rollback, nodes: n1, for: 100ms}
  # The report outlasts a restart.
  - {when: {mark: divergence_reported, delay: 500ms}, kind: stop, nodes: n1, for: 100ms}
expect: {activity: off, margins: checked, marks: [divergence_reported, hole_accepted]}
