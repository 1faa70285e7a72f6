# With sync: interval the log is never synced.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# regular_reads: a read of k0 that began at 1.689600 s gave nothing and missed write #1, which had
# been acknowledged at 0.101865 s
# proof: engine/store/log/log_writer.c
# - if (log->policy == STORE_SYNC_INTERVAL && log->sync_due.nanoseconds == UINT64_MAX)
# + if (log->policy == STORE_SYNC_INTERVAL && log->sync_due.nanoseconds == 0)
name: durable_interval_never_syncs
duration: 1690ms
converge_within: 60s
cluster: {nodes: 1, store: {sync: interval, sync_interval: 100ms}, keyspace: {dw: 0}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 2}
operations:
  - {at: 100ms, client: client1, put: k0}
  - {at: 1689ms, client: client2, read: k0}
faults:
  - {at: 1684ms, kind: crash, nodes: n1, for: 2ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: restarts, at_least: 1}
expect: {marks: [restarted, log_tail_rewritten]}
