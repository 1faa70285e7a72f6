# A hint of a delete is acknowledged and not kept.
#
# Made by dunlin-sim shrink from scenarios/hints_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n1 and n2 have different trees
# over partition 22
# proof: engine/node/replica/merge.c
# - } if (merge->wait != MERGE_GOES_ON)
# + } if (write->target != 0 && object_live_count(merge->received) == 0) merge->changed = false; if
# + (merge->wait != MERGE_GOES_ON)
# scenario: hints_alone by convergence
name: hint_of_delete_dropped
duration: 2400ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {r: 1, w: 1, dw: 0}, anti_entropy_interval: 0}
network: {connection_timeout: 2s}
clients:
  - {name: blind, count: 1, key_prefix: "blind:"}
operations:
  - {at: 100ms, client: blind1, remove: "blind:0"}
faults:
  - {at: 100ms, kind: partition, groups: [n2, n1]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
