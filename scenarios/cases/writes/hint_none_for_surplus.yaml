# Answered writes that are ended early, because there are too many, leave no hints.
#
# Made by dunlin-sim shrink from scenarios/load/hints_of_a_crowd.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n2 and n3 have
# different trees over partition 26; their owners differ on k145
# proof: engine/node/coordinator/coordinator_events.c
# - if (request->kind == REQUEST_GET) request_release
# + if (true) request_release
name: hint_none_for_surplus
duration: 210ms
converge_within: 60s
cluster: {nodes: 3, anti_entropy_interval: 0, limits: {requests: 1}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1, keys: 2000}
operations:
  - {at: 200ms, client: client1, put: k145}
  - {at: 200ms, client: client1, put: k146}
faults:
  - {at: 200ms, kind: crash, nodes: n3, how: power}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
