# Each host has two or three nodes. Partitions move to nodes whose neighbours are their fallbacks,
# while whole hosts are cut off. The oracles count the nodes of one host once.
name: hosts_share_no_quorum
proves: no quorum rests on one machine, not even with fallbacks while partitions move
duration: 12s
cluster:
  nodes: 10
  founders: 8
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2}
  node_settings:
    - {nodes: "n1 n2", host: a}
    - {nodes: "n3 n4", host: b}
    - {nodes: "n5 n6 n9", host: c}
    - {nodes: "n7 n8 n10", host: d}
clients:
  - {count: 6, nodes: "n5..n8", rate: 40, keys: 200, mix: {set: 2, get: 1}}
faults:
  - {at: 1s, for: 9s, kind: pause, nodes: "n1 n2"}
  - {at: 2s, kind: join, nodes: "n9 n10"}
  - {at: 6s, for: 4s, kind: pause, nodes: "n3 n4"}
