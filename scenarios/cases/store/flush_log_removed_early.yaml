# A segment of the log is removed although its last writes are in no table.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# lost_concurrency: write #4 to c:0 (acknowledged at 0.141770 s) is gone, and #1, whose writer had
# not seen it, is there alone
# proof: engine/store/log/log_writer.c
# - if (log->segment_count == 0 || log->segments[0].last_sequence > sequence)
# + if (log->segment_count == 0 || log->segments[0].last_sequence > sequence + 8)
name: flush_log_removed_early
duration: 147ms
converge_within: 60s
cluster:
  limits: {inline_value: 2KiB}
  clock_bound: 0
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
  partitions: 64
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 6, key_prefix: "c:"}
operations:
  - {at: 50ms, client: client4, delete: "c:0"}
  - {at: 60ms, client: client1, put: "c:0", size: 400}
  - {at: 60ms, client: client5, put: "c:0", size: 528}
  - {at: 60ms, client: client6, put: "c:0"}
  - {at: 60ms, client: client2, put: "c:0"}
faults:
  - {at: 144ms, kind: crash, nodes: "n1 n2", for: 1ms, how: kill}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
