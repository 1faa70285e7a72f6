# The coordinator keeps no hint for members that did not answer, whatever the reason.
#
# Made by dunlin-sim shrink from scenarios/hints_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n1 and n2 have different trees
# over partition 22
# proof: engine/node/coordinator/write_round.c
# - keeps_own_hints(node, quorum->keyspace) && i < quorum->n
# + false
name: hint_not_kept_at_all
duration: 2300ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {w: 1, dw: 0}, anti_entropy_interval: 0}
network: {connection_timeout: 2s}
clients:
  - {name: blind, count: 1, key_prefix: "blind:"}
operations:
  - {at: 100ms, client: blind1, set: "blind:0"}
faults:
  - {at: 100ms, kind: partition, groups: [n2, n1]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
