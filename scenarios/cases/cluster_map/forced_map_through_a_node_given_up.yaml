# n5 is given up, and runs again on an empty disk when an operator asks it to force a map. The
# others would accept that map, ignore n5 from then on, and never hear that the map is chosen.
#
# proof: engine/node/shape/shape.c
# - !may_force(node, next, problem)) {
# + (false && !may_force(node, next, problem))) {
name: forced_map_through_a_node_given_up
seed_offset: 86
duration: 1s
converge_within: 20s
cluster:
  nodes: 5
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 400ms
faults:
  - {at: 300ms, kind: crash, nodes: n2, for: 700ms}
  - {at: 300ms, kind: lose, nodes: n5}
  - {at: 900ms, kind: crash, nodes: n3 n4, for: 100ms}
  - {at: 900ms, kind: force_out, nodes: n1}
expect: {activity: off, marks: [paxos_forced_map_sent]}
