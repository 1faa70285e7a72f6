# A power loss takes the second SET from all replicas, so they hold the first, and the GC watermark
# passes both. Then n2 gets an old disk that has the second. The others must not discard it as
# deleted, because its vector would still remove the first.
# proof: engine/data/object/object.c
# - if (timestamp_is_later(object_latest(object), known)) return false;
# + return false;
name: old_disk_brings_back_a_lost_overwrite
duration: 14s
cluster:
  nodes: 3
  partitions: 4
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: never}
  keyspace: {dw: 0}
disk: {unsynced: lost}
clients:
  - {name: client, count: 2}
operations:
  - {at: 500ms, client: client1, node: n3, set: k0}
  - {at: 3s, client: client1, node: n3, set: k0}
  - {at: 5s, client: client2, node: n3, set: k1}
  - {at: 5100ms, client: client2, node: n3, remove: k1}
faults:
  - {at: 1s, for: 100ms, kind: crash, nodes: all}
  - {at: 3010ms, for: 100ms, kind: disk_snapshot, nodes: n2}
  - {at: 3020ms, for: 100ms, kind: crash, nodes: all, how: power}
  - {at: 12s, for: 100ms, kind: disk_rollback, nodes: n2}
expect: {activity: off}
