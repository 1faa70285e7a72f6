# The last hint for a member is never delivered.
#
# Made by dunlin-sim shrink from scenarios/hints_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n1 still keeps 1 hints
# proof: engine/node/repair/handoff.c
# - && driver_of(node, member)->has_work(node, member)
# + && driver_of(node, member)->has_work(node, member) && replica_hints(node)->members[member].count
# + > 1
name: hint_last_not_delivered
duration: 910ms
converge_within: 60s
cluster: {nodes: 3, gossip_interval: 200ms, suspect_after: 600ms, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 900ms, client: writer1, put: k20}
faults:
  - {at: 100ms, kind: partition, groups: [n3, "n1 n2"]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
