# Weights change again and again, so nodes give partitions away and get them back. A node that has
# dropped what it wrote must not take its old writes for known ones: others still have them.
name: partitions_come_back
proves: a partition that comes back to a node loses none of the writes that the node made before
duration: 10s
converge_within: 60s
cluster:
  nodes: 3
  partitions: 64
  keyspace: {n: 2, w: 1, sloppy: false}
clients:
  - {count: 6, node: any, failover: false, rate: 300, keys: 400, context: none, mix: {put: 1}}
faults:
  - {at: 1s, kind: reweigh, nodes: n1}
  - {at: 2s, kind: reweigh, nodes: n2}
  - {at: 3s, kind: reweigh, nodes: n3}
  - {at: 4s, kind: reweigh, nodes: n1}
  - {at: 5s, kind: reweigh, nodes: n2}
  - {at: 6s, kind: reweigh, nodes: n3}
  - {at: 7s, kind: reweigh, nodes: n1}
  - {at: 8s, kind: reweigh, nodes: n2}
