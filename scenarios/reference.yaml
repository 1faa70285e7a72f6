# The load on which the simulator's speed is measured: five nodes, three copies, W = R = 2, a
# hundred client operations in each virtual second, gossip and anti-entropy as in production, no
# faults.
name: reference
proves: the simulator's speed, in virtual seconds for each second of processor time
duration: 60s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
clients:
  - {name: client, count: 10, node: any, rate: 100, keys: 1000, value_size: 100, mix: {get: 1, set: 1}}
