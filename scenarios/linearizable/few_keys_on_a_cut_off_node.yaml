# As in the files of `dunlin init`. Six keys are too few to tell a cluster client
# by its keys, so the nodes go by the hosts that have asked for the slots.
name: few_keys_on_a_cut_off_node
proves: cluster clients with few keys leave a node that is cut off
duration: 20s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, linearizable: true}
  redirects: hosts
clients:
  - {name: pool, count: 3, rate: 30, start: 1s, keys: 6, discovery: cluster, failover: false,
     mix: {get: 1, set: 1}}
  - {name: plain, count: 3, rate: 10, start: 1s, keys: 6, mix: {get: 1, set: 1}}
faults:
  - {at: 4s, for: 15s, kind: partition, groups: [n2, rest]}
expect:
  objectives: [{clients: pool, at_least: 85%}]
