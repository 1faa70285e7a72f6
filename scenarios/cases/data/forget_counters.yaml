# Tombstones are removed when they are a second old, and a key that is written again counts from
# one.
#
# Made by dunlin-sim shrink from scenarios/family/doomstone.yaml, seed 1. It failed by
# replica_monotone: n2 held #4 of k3, and holds neither it nor what superseded it any more, but
# nothing
# proof: engine/data/object/object.c
# - counter = counter + 1 > counter_least ? counter + 1 : counter_least;
# + (void)counter_least; counter++;
# proof: engine/node/replica/gc/horizon_progress.c
# - struct timestamp reached = horizon_of(node);
# + struct timestamp reached = horizon_of(node); reaper_kick(node);
# proof: engine/node/replica/gc/reaper.c
# - return horizon_removal_limit(&node->replica->horizon);
# + return (struct timestamp){node->clock.last.value - (UINT64_C(1000) << TIMESTAMP_LOGICAL_BITS)};
# scenario: family/doomstone by replica_monotone lost_concurrency check
name: forget_counters
duration: 12600ms
cluster: {nodes: 4, request_timeout: 200ms, anti_entropy_interval: 300ms, keyspace: {dw: 0}}
clients:
  - {name: first, count: 1, keys: 20}
  - {name: deleter, count: 1, keys: 20}
  - {name: second, count: 1, keys: 20}
operations:
  - {at: 1500ms, client: first1, put: k3}
  - {at: 3100ms, client: deleter1, delete: k3}
  - {at: 3500ms, client: deleter1, delete: k3}
  - {at: 9s, client: second1, node: n2, put: k3}
faults:
  - {at: 2500ms, kind: crash, nodes: n1, for: 1900ms}
  - {at: 4400ms, kind: crash, nodes: n4, for: 6900ms}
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
