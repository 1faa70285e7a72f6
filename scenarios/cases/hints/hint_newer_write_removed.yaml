# A newer write that was merged into a hint while it was under way is removed with it.
#
# Made by dunlin-sim shrink from scenarios/repair/hints_in_flight.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n4 have
# different trees over partition 33; their owners differ on k4
# proof: engine/node/repair/hints/handoff_settle.c
# - return status; struct hint_facts facts = facts_of(node, hint, status, value);
# + return status; hint->slot->hash = hash64(value); struct hint_facts facts = facts_of(node, hint,
# + status, value);
# scenario: repair/hints_in_flight by convergence
name: hint_newer_write_removed
duration: 4620ms
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 50ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always}
  partitions: 64
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: writer, count: 2}
operations:
  - {at: 4560ms, client: writer1, node: n4, put: k4}
  - {at: 4610ms, client: writer2, node: n4, put: k4}
faults:
  - {at: 100ms, kind: partition, for: 4600ms, groups: [n4, n3]}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
