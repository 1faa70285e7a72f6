# Repairs that were answered go on counting as under way, so that soon none is sent any more.
#
# Made by dunlin-sim shrink from scenarios/read_repair.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 10.000 s after the last fault: n2 and n1 have different trees over
# partition 33; their owners differ on k0
# proof: engine/node/coordinator/read_repair.c
# - if (repairs->count > 0 && --repairs->count == 0) repairs->bytes = 0;
# + (void)repairs;
name: read_repairs_counted_for_ever
duration: 60ms
converge_within: 10s
cluster:
  nodes: 3
  handoff_interval: 0
  keyspace: {dw: 0}
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 10ms, client: writer1, node: n2, put: k0}
  - {at: 20ms, client: writer1, node: n2, put: k10, size: 1048576}
  - {at: 50ms, client: reader1, read: k10}
  - {at: 50ms, client: reader1, read: k0}
faults:
  - {at: 10ms, kind: crash, nodes: n1, for: 10ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 4}
  - {figure: hints_stored, at_least: 2}
  - {figure: restarts, at_least: 1}
