# Replay leaves out the last batch of a record.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# lost_concurrency: write #2 to k0 (acknowledged at 0.200460 s) is gone, and #1, whose writer had
# not seen it, is there alone
# proof: engine/store/recovery/recovery_log.c
# - bool replayed = log_removal_is_next(&reader) ? replay_removal(store, &reader, sequence)
# + if (record->count > 1 && i + 1 == record->count) return true; bool replayed =
# + log_removal_is_next(&reader) ? replay_removal(store, &reader, sequence)
name: replay_drops_last_batch
duration: 320ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms}
disk:
  unsynced: lost
  write_latency: {low: 40ms}
  read_latency: {low: 100us}
  sync_latency: {low: 20ms}
clients:
  - {name: client, count: 2}
operations:
  - {at: 120ms, client: client2, put: k0}
  - {at: 200ms, client: client1, put: k0}
faults:
  - {at: 310ms, kind: crash, nodes: n1, for: 10ms, how: kill}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
