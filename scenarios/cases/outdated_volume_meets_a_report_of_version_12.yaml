# n1's first disk is replaced. Later, two disks are lost below cluster version 13. If the first disk
# returns after the raise, it must not pass for the lost one, and end the report.
# proof: engine/node/replica/loss/loss_record.c
# - if (loss->first_disks.is_replacement && loss->holes.open > 0)
# + if (false)
name: outdated_volume_meets_a_report_of_version_12
edition: 2
duration: 6s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  node_settings: [{nodes: all, old_program: true, old_version: 12}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients:
  - {name: writer, count: 1, nodes: n1, start: 2500ms, stop: 3s, rate: 40, keys: 10, mix: {set: 1}}
  - {name: reader, count: 1, nodes: n3, start: 4500ms, stop: 5500ms, rate: 20, keys: 10, mix: {get: 1}}
faults:
  - {at: 500ms, for: 100ms, kind: upgrade, nodes: all}
  - {at: 1s, for: 100ms, kind: disk_snapshot, nodes: n1}
  - {at: 1300ms, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 2200ms, for: 1s, kind: crash, nodes: n3, how: kill}
  - {at: 3100ms, for: 100ms, kind: disk_wipe, nodes: n1 n2}
  - {at: 3600ms, kind: raise_version}
  - {at: 4200ms, for: 100ms, kind: disk_rollback, nodes: n1}
expect:
  activity: off
  figures: [{figure: reads_failed, at_least: 15}]
