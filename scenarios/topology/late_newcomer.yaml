# Proves that a newcomer may come at any moment of another change: its partitions begin to move
# after that. It may be the very member that has to end the other change.
name: late_newcomer
proves: a newcomer that comes while others change hands holds up neither them nor itself
duration: 8s
converge_within: 30s
cluster:
  nodes: 6
  founders: 5
  keyspace: {n: 2, r: 1, w: 2}
  partitions: 16
  gossip_interval: 1s
  anti_entropy_interval: 500ms
clients:
  - {count: 2, node: any, failover: true, rate: 40, start: 1s, keys: 30, mix: {set: 1, get: 1}}
faults:
  - {at: 1s, for: 2s..7s, kind: crash, nodes: n6}
  - {at: 2s, kind: join, nodes: n6}
  - {at: 2100ms, kind: reweigh, nodes: "n1 n2 n3"}
