# With w: local each data centre acknowledges plain writes by itself. A lock needs both.
# proof: engine/node/coordinator/coordinator.c
# - summary.may_replace && cluster_has_ballots(node)
# + false
name: local_quorums_grant_one_lock
duration: 1s
cluster:
  nodes: 4
  partitions: 4
  keyspace: {n: {east: 2, west: 2}, r: local, w: local}
  node_settings: [{nodes: n1 n2, datacentre: east}, {nodes: n3 n4, datacentre: west}]
network:
  datacentres: [{from: east, to: west, link: {latency: {low: 5ms}}}]
clients:
  - {count: 8, node: any, application: lock, keys: 2, ttl: 1s, hold: 10ms, think_time: 1ms..4ms,
     release: delifeq}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 10}]
