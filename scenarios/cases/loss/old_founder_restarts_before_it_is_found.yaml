# The founder starts on a snapshot from when it was alone, takes a write, and is killed. Its next
# process meets the members that have joined since, has written nothing itself, and made no report.
# proof: mark divergence_reported
name: old_founder_restarts_before_it_is_found
edition: 2
duration: 12s
cluster:
  nodes: 3
  founders: 1
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 8
clients:
  - {name: a, count: 2, key_prefix: "lock:", keys: 4}
operations:
  - {at: 200ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 4s, client: a1, node: n2, incr: "lock:1", by: 5}
  - {at: 7s, client: a2, node: n1, incr: "lock:1"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1}
  - {at: 1500ms, kind: join, nodes: n2 n3}
  - {at: 5900ms, kind: partition, groups: [n1, n2..n3], for: 2s}
  - {at: 6s, kind: disk_rollback, nodes: n1, for: 100ms}
  - {at: 7100ms, kind: crash, nodes: n1, for: 1500ms}
expect: {activity: off, margins: checked, marks: [divergence_reported, hole_accepted]}
