# The responder takes the last leaf of every branch for equal.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n2 and n3 have different
# trees over partition 35
# proof: engine/node/repair/anti_entropy_sums.c
# - *LIST_ADD(&exchange->leaves) = difference_group(id)
# + if (leaf % 16 != 15) *LIST_ADD(&exchange->leaves) = difference_group(id)
name: merkle_leaf_not_chosen
duration: 1210ms
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  partitions: 64
clients:
  - {name: left, count: 1}
operations:
  - {at: 1200ms, client: left1, node: n2, put: k98}
faults:
  - {at: 100ms, kind: partition, groups: ["n2 n4 left1", "n1 n3"]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
