# With r = 1, a replica that is cut off answers reads by the old map alone. The joint phase must
# wait for it, however large w is.
# proof: engine/cluster/move_quorum.c
# - unaware >= keyspace->r
# + unaware >= keyspace->w
name: map_quorums_exchanged
duration: 4s
cluster:
  nodes: 4
  founders: 3
  partitions: 8
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  gossip_interval: 100ms
  suspect_after: 300ms
clients: [{name: client, count: 1}]
operations:
  - {at: 100ms, client: client1, node: n1, set: k0}
faults:
  - {at: 200ms, kind: join, nodes: n4}
  - {at: 200ms, kind: partition, for: 2s, groups: ["n1 n2 n4", n3], when: {mark: phase_over}}
