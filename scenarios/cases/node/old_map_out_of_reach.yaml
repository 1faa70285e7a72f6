# n2 is put back to before a move, and reaches nobody. With w: 1 it acknowledges writes for
# partitions that have moved away. It must hand them over when it hears so.
# proof: engine/node/holdings.c
# - leftovers_note(node, partition, has_taken_part && !missed);
# + leftovers_note(node, partition, has_taken_part || true);
name: old_map_out_of_reach
duration: 9s
converge_within: 100s
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  partitions: 16
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store: {sync: always, log_segment: 16KiB}
clients: [{name: a, count: 1, retries: 1}]
operations:
  - {at: 200ms, client: a1, node: n1, put: k1}
  - {at: 4s, client: a1, node: n1, set: k2}
  - {at: 5200ms, client: a1, node: n2, set: k4}
  - {at: 5240ms, client: a1, node: n2, set: k5}
  - {at: 5280ms, client: a1, node: n2, set: k6}
  - {at: 5320ms, client: a1, node: n2, set: k7}
  - {at: 5360ms, client: a1, node: n2, set: k8}
  - {at: 5400ms, client: a1, node: n2, set: k9}
  - {at: 5440ms, client: a1, node: n2, set: k10}
  - {at: 5480ms, client: a1, node: n2, set: k11}
  - {at: 5520ms, client: a1, node: n2, set: k12}
  - {at: 5560ms, client: a1, node: n2, set: k13}
  - {at: 5600ms, client: a1, node: n2, set: k14}
  - {at: 5640ms, client: a1, node: n2, set: k15}
expect: {activity: off, durability: checked, marks: [leftover_handed_over]}
faults:
  - {at: 300ms, kind: disk_snapshot, nodes: n2, for: 50ms}
  - {at: 1s, kind: join, nodes: n3}
  - {at: 4900ms, kind: partition, groups: [n2, "n1 n3"], for: 1s}
  - {at: 5s, kind: disk_rollback, nodes: n2, for: 50ms}
