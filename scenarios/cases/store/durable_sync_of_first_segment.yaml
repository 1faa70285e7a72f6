# The oldest segment of the log is synced instead of the open one.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by lost_writes:
# write #1 to p:0 was acknowledged at 0.130485 s and is gone, and nothing superseded it
# proof: engine/store/log/log_writer.c
# - effects_sync(effects, tickets_draw(log->tickets, &log->sync_wait), log->file);
# + struct file_id file = {.kind = FILE_LOG, .number = log->segments[0].number};
# + effects_sync(effects, tickets_draw(log->tickets, &log->sync_wait), file);
name: durable_sync_of_first_segment
seed_offset: 0
duration: 500ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
disk:
  write_latency: {low: 6ms}
  read_latency: {low: 100us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 276ms, client: plain1, set: "p:0", size: 6400}
faults:
  - {at: 435ms, kind: crash, nodes: n1, for: 3ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
