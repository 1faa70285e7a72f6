# n1 is restored, and killed before its store has written to the manifest. When that directory
# returns after a stand-in, it is an outdated volume, and not one more restore.
# proof: engine/store/live/live.c
# - store->live->owes_acceptance |= store->live->facts.rolled_back;
# +
name: restored_disk_returns_after_a_kill
duration: 9s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients:
  - {name: locker, count: 1, node: any, rate: 30, timeout: 700ms, keys: 20, mix: {set: 1, get: 2}}
faults:
  - {at: 1s, kind: checkpoint, nodes: n1}
  - {at: 1500ms, for: 100ms, kind: restore, nodes: n1}
  - {at: 3s, for: 2500ms, kind: disk_absent, nodes: n1}
  - {at: 4500ms, for: 1s, kind: crash, nodes: n3, how: kill}
  - {at: 5450ms, for: 100ms, kind: disk_wipe, nodes: n2}
expect: {margins: checked}
