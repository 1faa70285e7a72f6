# With r = w = 1 a read may miss a write, but no write may be lost. A member is removed while it is
# cut off with its clients, and acknowledges writes alone. The others must wait for it.
name: leaver_of_small_quorums
proves: a member that is removed while it is cut off loses no write, also with r = w = 1
duration: 6s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1, sloppy: {one_of: [true, false]}}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {name: far, nodes: n1, failover: false, rate: 50, start: 1s, keys: 100, mix: {set: 1, put: 1}}
faults:
  - {at: 1s, for: 1s..4s, kind: partition, groups: [n1 far, rest]}
  - {at: 900ms..2s, kind: leave, nodes: n1}
