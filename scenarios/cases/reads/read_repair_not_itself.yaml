# Read repair leaves out the coordinator itself.
#
# Made by dunlin-sim shrink from scenarios/read_repair.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 10.000 s after the last fault: n2 and n3 have different trees
# over partition 62; their owners differ on k20
# proof: engine/node/coordinator/read_repair.c
# - if (!is_self(node, slot->member))
# + if (!is_self(node, slot->member) || !tracked)
name: read_repair_not_itself
duration: 1104ms
converge_within: 10s
cluster: {nodes: 3, keyspace: {sloppy: false, dw: 0}, gossip_interval: 200ms, suspect_after: 600ms}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 1085ms, client: writer1, put: k20}
  - {at: 1100ms, client: reader1, node: n3, read: k20}
faults:
  - {at: 20ms, kind: partition, for: 1070ms, groups: [n3, "n1 n2"]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
