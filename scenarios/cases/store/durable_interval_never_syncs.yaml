# With sync: interval the log is never synced. The write comes after the syncs of the start.
# proof: engine/store/log/log_writer.c
# - if (log->policy == STORE_SYNC_INTERVAL && log->sync_due.nanoseconds == UINT64_MAX)
# + if (log->policy == STORE_SYNC_INTERVAL && log->sync_due.nanoseconds == 0)
name: durable_interval_never_syncs
duration: 4900ms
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
  - {at: 3100ms, client: client1, put: k0}
  - {at: 4890ms, client: client2, read: k0}
faults:
  - {at: 4800ms, kind: crash, nodes: n1, for: 2ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: restarts, at_least: 1}
expect: {marks: [restarted, log_tail_rewritten]}
