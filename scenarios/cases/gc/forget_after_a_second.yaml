# Tombstones are removed when they are a second old, whoever may be away with a hint.
#
# Made by dunlin-sim shrink from scenarios/family/tombstone_before_hints.yaml, seed 1. It failed
# by resurrected_deletes: #1 is back under k3 although delete #2, acknowledged at 1.103140 s, had
# seen it
# proof: engine/node/replica/gc/horizon_progress.c
# - if (timestamp_is_later(reached, horizon->reached))
# + reaper_kick(node); if (timestamp_is_later(reached, horizon->reached))
# proof: engine/node/replica/gc/reaper.c
# - horizon_removal_limit(&node->replica->horizon)
# + (struct timestamp){node->clock.last.value - (UINT64_C(1000) << TIMESTAMP_LOGICAL_BITS)}
# proof: engine/node/replica/gc/reaper.c
# - horizon_check_removal(node, &place, horizon);
name: forget_after_a_second
duration: 4100ms
cluster:
  nodes: 4
  request_timeout: 200ms
  anti_entropy_interval: 300ms
  keyspace: {dw: 0}
  partitions: 64
clients:
  - {name: writer, count: 1}
  - {name: deleter, count: 1}
operations:
  - {at: 1s, client: writer1, node: n2, put: k3}
  - {at: 1100ms, client: deleter1, delete: k3}
faults:
  - {at: 1s, kind: crash, nodes: n1, for: 100ms}
  - {at: 1100ms, kind: crash, nodes: n4, for: 3s}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
