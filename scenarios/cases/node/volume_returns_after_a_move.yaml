# The loss of n1's keys is accepted, and n3 joins. Then n1's volume returns with their last copies:
# in partitions that n1 no longer has, and in those of which it keeps only the replicated keys.
# proof: engine/node/holdings.c
# - leftovers_note(node, partition, has_taken_part && !missed);
# + leftovers_note(node, partition, has_taken_part || true);
name: volume_returns_after_a_move
duration: 16s
cluster:
  nodes: 3
  founders: 2
  partitions: 16
  request_timeout: 500ms
  keyspace: {n: 2, r: 1, w: 2}
  keyspaces: [{name: single, prefix: "one:", n: 1, r: 1, w: 1}]
clients:
  - {count: 1, nodes: n2, rate: 100, stop: 1900ms, key_prefix: "one:", keys: 100, mix: {set: 1}}
faults:
  - {at: 2s, for: 100ms, kind: disk_snapshot, nodes: n1}
  - {at: 3s, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 7s, kind: join, nodes: n3}
  - {at: 13s, for: 100ms, kind: disk_rollback, nodes: n1}
expect: {activity: off, marks: [loss_accepted, leftover_handed_over, leftovers_dropped]}
