# Two founders start on snapshots from before two joins, and the third is down. The members that
# had joined had backed off, so the two granted a lock again by their old map.
# proof: engine/node/peers/peer.c
# - !has_refused && must_dial_often(node, peer->member)
# + !has_refused && must_dial_often(node, peer->member) && false
name: old_founders_wait_for_newer_members
duration: 31s
cluster:
  nodes: 5
  founders: 3
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  partitions: 4
clients:
  - {name: a, count: 2, key_prefix: "lock:", keys: 4}
operations:
  - {at: 200ms, client: a1, node: n1, setnx: "lock:0"}
  - {at: 1200ms, client: a1, node: n1, setnx: "lock:2"}
  - {at: 11s, client: a1, node: n4, setnx: "lock:1"}
  - {at: 28020ms, client: a2, node: n1, setnx: "lock:1"}
  - {at: 30500ms, client: a1, node: n4, get: "lock:1"}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n1 n2}
  - {at: 1500ms, kind: join, nodes: n4}
  - {at: 1600ms, kind: join, nodes: n5}
  - {at: 11900ms, kind: crash, nodes: n3, for: 18s}
  - {at: 12s, kind: crash, nodes: n1 n2, for: 16s}  # so that each dial is refused at once
  - {at: 27999ms, kind: disk_rollback, nodes: n1 n2, for: 1ms}
expect: {activity: off, margins: checked, marks: [rollback_noticed]}
