# A read takes a value that one owner has from before a delete, although another owner knows better.
#
# Made by dunlin-sim shrink from scenarios/disks/old_disk_old_hints.yaml, seed 1. It failed by
# figures: stale_reads of the run is 1, and at most 0 is expected
# proof: engine/node/coordinator/read_repair.c
# - object_drop_superseded(&received, &held, read->known); object_drop_superseded(&held, &received,
# - known);
# scenario: disks/old_disk_old_hints by figures
name: forget_read_takes_ghosts
duration: 3900280us
converge_within: 90s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 300ms
  handoff_interval: 300ms
  anti_entropy_interval: 500ms
  store:
    sync: interval
    sync_interval: 200ms
    memtable: 16KiB
    block: 1KiB
    table: 32KiB
    log_segment: 16KiB
clients:
  - {name: maker, count: 1, context: last}
  - {name: deleter, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 200ms, client: maker1, put: k10}
  - {at: 1s, client: deleter1, delete: k10}
  - {at: 3900ms, client: reader1, read: k10}
faults:
  - {at: 140ms, kind: crash, nodes: n2, for: 500ms}
  - {at: 500ms, kind: disk_snapshot, nodes: n3, for: 100ms}
  - {at: 3500ms, kind: crash, nodes: n2, for: 400ms}
  - {at: 3720ms, kind: disk_rollback, nodes: n3, for: 10ms}
expect: {figures: [{figure: stale_reads, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
