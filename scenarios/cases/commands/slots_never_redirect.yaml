# A node that is cut off sends no cluster client elsewhere.
# proof: engine/node/client/failover/slots.c
# - view.is_cut_off = member_health_is_minority(node); /* for this key's keyspace */
# + view.is_cut_off = false; /* for this key's keyspace */
# scenario: linearizable/few_keys_on_a_cut_off_node by objectives
name: slots_never_redirect
proves: "cluster clients with few keys leave a node that is cut off"
duration: 20s
cluster: {partitions: 64, nodes: 3, keyspace: {n: 3, linearizable: true}, redirects: hosts}
clients:
  - name: pool
    count: 3
    rate: 30
    start: 1s
    keys: 6
    discovery: cluster
    failover: false
    mix: {get: 1, set: 1}
  - {name: plain, count: 3, rate: 10, start: 1s, keys: 6, mix: {get: 1, set: 1}}
faults:
  - {at: 4s, for: 15s, kind: partition, groups: [n2, rest]}
expect: {objectives: [{clients: pool, at_least: "85%"}]}
reaches:
  - {figure: writes, at_least: 340}
  - {figure: reads, at_least: 325}
seed_offset: 3
