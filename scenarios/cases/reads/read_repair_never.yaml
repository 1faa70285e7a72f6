# A read repairs nobody.
#
# Made by dunlin-sim shrink from scenarios/read_repair.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 10.000 s after the last fault: n1 and n2 have different trees
# over partition 17; their owners differ on k3
# proof: engine/node/coordinator/read_round.c
# - if (node->config.read_repair) read_repair_send(node, request, false);
# scenario: read_repair by convergence
name: read_repair_never
duration: 40ms
converge_within: 10s
cluster: {nodes: 3, handoff_interval: 0, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 20ms, client: writer1, put: k3}
  - {at: 30ms, client: reader1, read: k3}
faults:
  - {at: 10ms, kind: crash, nodes: n2, for: 20ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
