# All nodes seal contexts with the oldest secret that they have heard of. Here it is that of n1,
# which goes away before all others start anew. They must have kept it: nobody can tell them.
name: contexts_outlive_their_node
proves: a context is good after a restart of all nodes, also when the node whose secret seals it is away
duration: 9s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  node_settings: [{nodes: n1, clock: {offset: -9s}}]
clients:
  - {count: 4, nodes: "n2 n3", node: any, rate: 60, start: 1s, keys: 20, mix: {put: 1}, context: last}
faults:
  - {at: 2s..3s, kind: crash, nodes: n1}
  - {at: 4s, for: 300ms, kind: crash, nodes: "n2 n3", how: {one_of: [kill, power]}}
