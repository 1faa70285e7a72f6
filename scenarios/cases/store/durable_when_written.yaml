# A log write that has come back is taken for durable.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# lost_concurrency: write #1 to c:0 (acknowledged at 0.041260 s) is gone, and #2, whose writer had
# not seen it, is there alone
# proof: engine/store/log/log_writer.c
# - log->written = log->sent;
# + log->written = log->sent; log->durable = log->written;
# scenario: disks/single_copy by convergence lost_concurrency lost_writes
name: durable_when_written
duration: 59ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
  forms_first: false
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 2, key_prefix: "c:"}
operations:
  - {at: 20ms, client: client1, put: "c:0"}
  - {at: 50ms, client: client2, put: "c:0"}
faults:
  - {at: 45ms, kind: crash, nodes: n1, for: 3ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
