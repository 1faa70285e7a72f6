# A node waits to be compared with an owner with which it has no key in common: the change never
# ends.
#
# Made by dunlin-sim shrink from scenarios/topology/owners_without_common_keys.yaml, seed 2. It
# failed by convergence: the cluster did not converge within 60.000 s after the last fault:
# partitions still move, by map 5 of n1
# proof: engine/node/replica/loss/trust_events.c
# - trees_are_shared(node, partition, set.members[place])
# + member_owns(node, partition, KEYS_ANY, node->self)
name: moves_wait_for_no_common_key
duration: 102ms
converge_within: 60s
cluster: {nodes: 4, keyspaces: [{name: two, prefix: "two:", n: 2, dw: 0}], keyspace: {dw: 0}}
clients:
  - {name: two, count: 1, key_prefix: "two:"}
operations:
  - {at: 101ms, client: two1, set: "two:3"}
faults:
  - {at: 101ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
