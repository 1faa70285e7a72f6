# Founders go back to snapshots that know none of the members that have joined since. The other
# founders may be down, so that only those members remember the later writes.
name: snapshots_from_before_a_join
proves: old disks serve nothing by their old map while a member that has joined since is up
duration: 10s
converge_within: 120s
cluster:
  nodes: 5
  founders: {between: 1..3}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 8
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
clients:
  - {name: locker, count: 2, node: any, rate: 40, timeout: 900ms, key_prefix: "lock:", keys: 8, mix: {incr: 2, get: 2, setnx: 1}}
  - {name: writer, count: 1, node: any, rate: 30, timeout: 900ms, keys: 12, mix: {set: 2, get: 2}}
  # These come as soon as the old disks have started.
  - {name: early, count: 4, nodes: n1 n2, rate: 40, start: 8010ms, timeout: 2s, key_prefix: "lock:", keys: 8, mix: {incr: 2, get: 2}}
faults:
  - {at: 900ms, kind: live_snapshot, nodes: n1 n2}
  - {at: 1s, kind: join, nodes: n4}
  - {at: 1100ms, kind: join, nodes: n5}
  - {at: 5900ms, kind: crash, nodes: n3, for: 3500ms}
  - {at: 6s, kind: disk_rollback, nodes: n1 n2, for: 2s}
expect: {margins: checked, activity: measured, availability: measured}
