# Each write begins the interval anew: while writes go on nothing is synced.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# lost_concurrency: write #2 to k44 (acknowledged at 1.569660 s) is gone, and #1, whose writer had
# not seen it, is there alone
# proof: engine/store/log/log_writer.c
# - if (log->policy == STORE_SYNC_INTERVAL && log->sync_due.nanoseconds == UINT64_MAX)
# + if (log->policy == STORE_SYNC_INTERVAL)
name: sync_interval_begins_anew
duration: 3500200us
converge_within: 60s
cluster:
  clock_bound: 0
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 800ms}
  request_timeout: 500ms
disk:
  read_latency: {low: 294400us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 2, context: last}
operations:
  - {at: 100ms, client: client2, put: k44}
  - {at: 1400ms, client: client1, put: k44}
  - {at: 2800ms, client: client1, put: k44}
faults:
  - {at: 3500ms, kind: crash, nodes: n1, for: 100ms, how: power}
expect: {activity: off}
network: {link: {latency: {low: 42400us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
