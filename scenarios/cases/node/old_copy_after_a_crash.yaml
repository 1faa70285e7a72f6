# A node that has drawn a new actor does not hear that its disk is an old copy.
#
# Made by dunlin-sim shrink from scenarios/disks/disk_rolled_back_after_a_crash.yaml, seed 1. It
# failed by regular_reads: a read of k0 that began at 3.214100 s gave nothing and missed write #1,
# which had been acknowledged at 0.601925 s
# proof: engine/node/node_start_life.c
# - has_promised_more || (remembered > found && !is_own)
# + false
name: old_copy_after_a_crash
duration: 3400ms
converge_within: 90s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 600ms, client: writer1, set: k0}
  - {at: 3300ms, client: reader1, node: n2, read: k0}
faults:
  - {at: 300ms, kind: disk_snapshot, nodes: n2, for: 100ms}
  - {at: 3200ms, kind: disk_rollback, nodes: n2, for: 10ms}
network: {link: {latency: {low: 5ms}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
expect: {stale_reads: checked}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
