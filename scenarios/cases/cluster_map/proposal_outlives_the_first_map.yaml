# A wiped node takes a DMAP PROPOSE just before it learns the placement of its cluster and makes its
# first map anew. That command must be answered, and give its memory back.
# proof: engine/node/shape/shape.c
# - shape->is_abandoned = shape->is_awaited;
name: proposal_outlives_the_first_map
duration: 4s
cluster:
  nodes: 4
  partitions: 16
  vnodes: 4
  placement: ring
  node_settings: [{nodes: all, old_program: true}]  # an empty node of 0.9 takes proposals
faults:
  - {at: 500ms, kind: settings, nodes: "n1 n2 n3", for: 10ms, cluster: {placement: balanced}}
  - {at: 900ms, kind: stop, nodes: n4, for: 1200ms}
  - {at: 1s, kind: disk_wipe, nodes: "n1 n2 n3", for: 10ms}
  - {at: 1s, kind: partition, groups: [n1, n2, n3], for: 1500ms}
  - {at: 1350ms, kind: reweigh, nodes: n3}
expect: {activity: off, marks: [first_map_remade]}
