# The founder starts on a snapshot from when it was alone, long after the others have declared it
# dead. It served alone until one of them dialled it, and granted their locks again.
# proof: engine/node/peers/newer_members.c
# - newer->are_awaited = !is_empty;
# + newer->are_awaited = false;
name: lone_founder_waits_for_newer_members
duration: 22s
cluster:
  nodes: 3
  founders: 1
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 4
clients:
  - {name: a, count: 1, key_prefix: "lock:", keys: 4}
  - {name: b, count: 1, key_prefix: "lock:", keys: 4}
operations:
  - {at: 200ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 4s, client: a1, node: n2, setnx: "lock:1"}
  - {at: 4100ms, client: a1, node: n2, setnx: "lock:2"}
  - {at: 20020ms, client: b1, node: n1, setnx: "lock:1"}
  - {at: 21500ms, client: a1, node: n2, get: "lock:1"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1}
  - {at: 1500ms, kind: join, nodes: n2}
  - {at: 1600ms, kind: join, nodes: n3}
  - {at: 6s, kind: disk_rollback, nodes: n1, for: 14s}
expect: {activity: off, margins: checked, marks: [rollback_noticed]}
