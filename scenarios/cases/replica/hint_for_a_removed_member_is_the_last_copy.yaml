# n2 takes a write while n3 is down, and n5 keeps a hint for n3. Both replicas are lost and removed
# while hinted handoff is off. When it is turned on, the hint must reach the new owners.
# proof: case hints_outlive_their_member
# proof: engine/node/node_start.c
# - member = node->self;
# + return;
name: hint_for_a_removed_member_is_the_last_copy
duration: 8s
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 1
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 500ms
  anti_entropy_interval: 1s
  handoff_interval: 0
clients:
  - {name: writer, count: 1, keys: 1}
operations:
  - {at: 2s, client: writer1, node: n2, set: k0}
faults:
  - {at: 1s, kind: stop, nodes: n3, for: 2s}
  - {at: 2500ms, kind: lose, nodes: "n2 n3"}
  - {at: 5s, kind: settings, nodes: "n1 n4 n5", for: 100ms, cluster: {handoff_interval: 1s}}
expect:
  activity: off
  handover: off # with handoff off, the move does not wait for the hint
  marks: [write_acknowledged_by_hints, member_removed]
  figures:
    - {figure: writes_lost, at_most: 0}
    - {figure: writes_lost_excused, at_most: 0}
