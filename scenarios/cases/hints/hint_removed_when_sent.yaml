# A hint is removed when it is sent, before the member has acknowledged it.
#
# Made by dunlin-sim shrink from scenarios/hints_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n3 and n4 have different trees
# over partition 33; their owners differ on k0
# proof: engine/node/repair/hints/handoff_replica.c
# - MARK(node, HINT_SENT, .member = member);
# + slot->state = HINT_SLOT_SETTLING; slot->member_has_it = true; handoff_settle(node, member,
# + slot);
name: hint_removed_when_sent
duration: 2800ms
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 600ms
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
  partitions: 64
network: {connection_timeout: 2s, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, node: n4, put: k0}
faults:
  - {at: 100ms, kind: partition, for: 2800ms, groups: [n3, "n1 n2 n4"]}
expect: {figures: []}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
