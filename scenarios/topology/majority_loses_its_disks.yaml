# One machine is given up. Before others have taken over from it, two of the three that decide on
# the next map lose their disks as well. No protocol can change the map any more: the cluster keeps
# its shape, with what it holds for the first machine, and serves.
name: majority_loses_its_disks
proves: a cluster that cannot change its shape any more serves on
duration: 10s
converge_within: 60s
cluster: {nodes: 4, keyspace: {n: 3, r: 2, w: 2}}
clients:
  - {count: 3, node: any, rate: 100, keys: 100, mix: {get: 1, set: 1}}
faults:
  - {at: 2s, kind: lose, nodes: n4}
  - {at: 2170ms, kind: lose, nodes: "n1 n2"}
