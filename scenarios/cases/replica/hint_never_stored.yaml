# A stand-in acknowledges a write and keeps no hint of it.
#
# Made by dunlin-sim shrink from scenarios/repair/hint_counts_as_copy.yaml, seed 1. It failed by
# lost_writes: write #1 to k8 was acknowledged at 0.151586 s and is gone, and nothing superseded
# it
# proof: engine/node/replica/merge.c
# - if (merged == PEER_OK && merge->changed) {
# + if (merged == PEER_OK && merge->changed && merge->write->target == 0) {
# scenario: repair/hint_counts_as_copy by lost_concurrency lost_writes
name: hint_never_stored
duration: 201ms
converge_within: 60s
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: left, count: 1, context: last}
operations:
  - {at: 100ms, client: left1, node: n4, put: k8}
faults:
  - {at: 100ms, kind: partition, groups: ["n2 n4 left1", "n1 n3"]}
  - {at: 200ms, kind: disk_wipe, nodes: n4}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
