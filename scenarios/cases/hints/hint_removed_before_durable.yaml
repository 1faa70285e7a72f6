# A hint is removed when the member has it in its log, before it is durable there.
#
# Made by dunlin-sim shrink from scenarios/repair/hint_delivery_crash.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 and n3 have
# different trees over partition 62
# proof: engine/node/repair/hints/handoff_replica.c
# - .flags = PEER_FLAG_DURABLE,
# + .flags = 0,
# proof: engine/node/repair/hints/handoff_replica.c
# - bool has_it = message->status == PEER_OK && (message->flags & PEER_FLAG_DURABLE) != 0;
# + bool has_it = message->status == PEER_OK;
# scenario: repair/hint_delivery_crash by convergence
name: hint_removed_before_durable
duration: 301400us
converge_within: 60s
cluster: {nodes: 3, anti_entropy_interval: 0, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k20}
faults:
  - {at: 100ms, kind: crash, nodes: n3, for: 10ms}
  - {at: 300ms, kind: crash, nodes: n3, how: power}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 2}
