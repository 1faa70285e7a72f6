# A node takes the directory of any node of its cluster whose name is as long as its own.
#
# Made by dunlin-sim shrink from scenarios/disks/disks_swapped.yaml, seed 1. It failed by figures:
# halts of the run is 0, and at least 2 is expected
# proof: engine/node/node_start_life.c
# - if (bytes_equal(life.name, node->config.name) && bytes_equal(life.cluster,
# - node->config.cluster))
# + if (life.name.size == node->config.name.size && bytes_equal(life.cluster, node->config.cluster))
# scenario: disks/disks_swapped by figures
name: disk_of_another_accepted
duration: 3800390us
converge_within: 60s
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: client, count: 1}
operations:
  - {at: 3800ms, client: client1, put: k2}
faults:
  - {at: 2100ms, kind: disk_swap, nodes: "n3 n4"}
expect: {figures: [{figure: halts, at_least: 2}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 4}
