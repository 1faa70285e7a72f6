# The manifest is not synced before the log that it replaces is removed.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: not every owner said what it
# holds
# proof: engine/store/live/manifest_writer.c
# - effects_sync(effects, tickets_draw(writer->tickets, &writer->sync_wait), writer->file);
# + effects_sync_directory(effects, tickets_draw(writer->tickets, &writer->sync_wait));
name: flush_manifest_not_synced
duration: 40ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: client, count: 1, key_prefix: "c:"}
operations:
  - {at: 10ms, client: client1, put: "c:0"}
faults:
  - {at: 20ms, kind: crash, nodes: n1, for: 10ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
