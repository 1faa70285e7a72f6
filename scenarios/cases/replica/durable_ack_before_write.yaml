# Writes are acknowledged before the log has been written.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# resurrected_deletes: #1 is back under k0 although delete #2, acknowledged at 0.481210 s, had
# seen it
# proof: engine/node/replica/replica_wait.c
# - if (queue->count == 0 || queue->items[queue->first].sequence > watermark)
# + if (queue->count == 0 || (queue->items[queue->first].sequence > watermark &&
# + queue->items[queue->first].origin.kind == ORIGIN_WAITER))
# scenario: disks/interval_sync by lost_concurrency lost_writes resurrected_deletes
name: durable_ack_before_write
duration: 490ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms}
disk:
  write_latency: {low: 40ms}
  read_latency: {low: 100us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 400ms, client: client1, put: k0}
  - {at: 480ms, client: client1, delete: k0}
faults:
  - {at: 489ms, kind: crash, nodes: n1, for: 1ms, how: kill}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
