# n3 loses a key unnoticed, and gets an older copy with its own earlier writes. It must verify its
# leaf and take a new actor, or its next write supersedes the lost one on all replicas.
# proof: engine/node/replica/merge_objects.c
# - return !merge->found && vector_counter(
# + return false && vector_counter(
name: hidden_key_loses_a_sibling
duration: 3s
cluster: {partitions: 1, keyspace: {n: 3, r: 2, w: 2, sloppy: false}, handoff_interval: 0}
clients: [{name: a, count: 1, keys: 1, context: none}]
operations:
  - {at: 500ms, client: a1, node: n3, put: k0}
  - {at: 700ms, client: a1, node: n3, put: k0}
  - {at: 1400ms, client: a1, node: n3, read: k0}
  - {at: 1600ms, client: a1, node: n3, put: k0}
faults:
  - {at: 600ms, kind: partition, groups: [n2, n1 n3], for: 200ms}
  - {at: 790ms, kind: cut, from: n1 n3, to: n2}
  - {at: 790ms, kind: crash, nodes: n1, for: 1200ms}
  - {at: 750ms, kind: wrong_tree, nodes: n3, for: 1500ms}
expect: {activity: off}
