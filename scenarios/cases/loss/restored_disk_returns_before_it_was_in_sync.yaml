# n1 is restored while n3 is down, so it cannot get in sync. When that directory returns after a
# stand-in, it is an outdated volume, and not one more restore. At cluster version 13, no log
# position gives it away.
# proof: engine/node/replica/loss/incomplete.c
# - if (is_news && record->id != incomplete->directories.own)
# + if (is_news && record->id != incomplete->directories.own && !incomplete->is_restored)
# unit test: incomplete_test
name: restored_disk_returns_before_it_was_in_sync
duration: 9s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  node_settings: [{nodes: all, old_program: true}]
clients:
  - {name: locker, count: 1, node: any, rate: 30, timeout: 700ms, keys: 20, mix: {set: 1, get: 2}}
faults:
  - {at: 1s, kind: checkpoint, nodes: n1}
  - {at: 1400ms, for: 1700ms, kind: crash, nodes: n3, how: kill}
  - {at: 1500ms, for: 100ms, kind: restore, nodes: n1}
  - {at: 3s, for: 2500ms, kind: disk_absent, nodes: n1}
  - {at: 4500ms, for: 1s, kind: crash, nodes: n3, how: kill}
  - {at: 5450ms, for: 100ms, kind: disk_wipe, nodes: n2}
expect: {margins: checked}
