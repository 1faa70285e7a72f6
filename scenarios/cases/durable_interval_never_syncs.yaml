# With sync: interval the log is never synced.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# lost_concurrency: write #2 to k0 (acknowledged at 0.101868 s) is gone, and #1, whose writer had
# not seen it, is there alone
name: durable_interval_never_syncs
duration: 1600440us
converge_within: 60s
cluster: {nodes: 2, store: {sync: interval, sync_interval: 100ms}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 2, context: last}
operations:
  - {at: 10ms, client: client1, put: k0}
  - {at: 100ms, client: client2, put: k0}
faults:
  - {at: 1600ms, kind: crash, nodes: "n1 n2", how: power}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: restarts, at_least: 2}
