name: own_writes_behind_a_wrong_tree
proves: a node that has lost its own writes unnoticed does not supersede them with its next ones
duration: 5s
cluster:
  nodes: 3
  partitions: 4
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 1, w: 2}
clients:
  - {name: carts, count: 2, nodes: n1, rate: 5, keys: 8, context: none, mix: {put: 1}}
  - {name: hits, count: 2, node: any, rate: 15, keys: 12, key_prefix: hits, mix: {incr: 1}}
faults:
  - {at: 2s, for: 1s, kind: wrong_tree, nodes: n1}
expect: {marks: [tree_mismatch]}
