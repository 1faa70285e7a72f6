# n3 loses a counter unnoticed, and reads an older copy of its own increments from the others. It
# must verify its leaf and take a new actor before it adds to that copy.
# proof: engine/node/replica/merge_objects.c
# - has_own_share(node, merge->received, known)
# + false
name: wrong_tree_takes_own_increments
duration: 3s
cluster: {partitions: 1, keyspace: {n: 3, r: 2, w: 2, sloppy: false}, handoff_interval: 0}
clients: [{name: a, count: 1, keys: 1}]
operations:
  - {at: 400ms, client: a1, node: n1, reset: k0}
  - {at: 500ms, client: a1, node: n3, incr: k0}
  - {at: 700ms, client: a1, node: n3, incr: k0}
  - {at: 1100ms, client: a1, node: n3, incr: k0}
faults:
  - {at: 600ms, kind: partition, groups: [n2, n1 n3], for: 200ms}
  - {at: 790ms, kind: cut, from: n1 n3, to: n2}
  - {at: 790ms, kind: crash, nodes: n1, for: 1s}
  - {at: 750ms, kind: wrong_tree, nodes: n3, for: 1500ms}
expect: {activity: off}
