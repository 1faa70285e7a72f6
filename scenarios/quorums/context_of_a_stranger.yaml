# Proves that a context is good on every node of a new cluster, also on one that has never met the
# node which gave it: n2 and n3 cannot reach each other from the first moment on, and know of each
# other's secrets only what n1 tells them.
name: context_of_a_stranger
proves: a node takes a context from a node that it has never met
duration: 6s
cluster:
  forms_first: false
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - {name: client, count: 6, node: any, start: 1500ms, rate: 60, keys: 10, context: last, mix: {read: 1, put: 2, delete: 1}}
faults:
  - {at: 0, for: 5s, kind: partition, groups: [n2, n3]}
