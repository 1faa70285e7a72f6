# The coordinator keeps no hint for a member that missed the deadline.
#
# Made by dunlin-sim shrink from scenarios/hints_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n1 and n3 have different trees
# over partition 32; their owners differ on k8
# proof: engine/node/coordinator/write_round.c
# - if (is_self(node, member) || quorum_round_covers(&request->round, i))
# + if (is_self(node, member) || quorum_round_covers(&request->round, i) ||
# + quorum_round_asked_slot(&request->round, member) != NULL)
# scenario: hints_alone by convergence
name: hint_not_kept_by_coordinator
duration: 2200ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 600ms
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
network: {connection_timeout: 2s, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k8}
faults:
  - {at: 100ms, kind: partition, for: 2200ms, groups: [n3, "n1 n2"]}
expect: {figures: []}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
