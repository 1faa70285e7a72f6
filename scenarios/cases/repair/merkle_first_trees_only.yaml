# An exchange ends after its first batch of trees.
#
# Made by dunlin-sim shrink from scenarios/repair/wiped_node_asks.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 and n1 have
# different trees over partition 1072
# proof: engine/node/repair/anti_entropy.c
# - if (exchange->tree_next == exchange->trees.count) {
# + if (exchange->tree_next == exchange->trees.count || exchange->tree_next >= EXCHANGE_TREES_MAX) {
# scenario: repair/wiped_node_asks by convergence
name: merkle_first_trees_only
duration: 255200us
converge_within: 60s
cluster: {nodes: 2, partitions: 2048, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 200ms, client: writer1, put: k0}
faults:
  - {at: 255ms, kind: disk_wipe, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
