# Below cluster version 13, a restored copy has the id of its original, as this snapshot has. If the
# original returns after the raise, it must not form a majority with n3, which has missed writes.
# proof: engine/node/replica/loss/loss_record.c
# - loss->next_directory = draw_directory(node);
# +
name: original_of_a_restored_disk_returns
edition: 2
duration: 8s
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
  - {name: writer, count: 1, nodes: n2, start: 3500ms, stop: 4500ms, rate: 40, keys: 10, mix: {set: 1}}
  - {name: reader, count: 1, nodes: n3, start: 5500ms, rate: 20, keys: 10, mix: {get: 1}}
faults:
  - {at: 1s, for: 100ms, kind: disk_snapshot, nodes: n1}
  - {at: 1500ms, for: 100ms, kind: upgrade, nodes: all}
  - {at: 2500ms, kind: raise_version}
  - {at: 3200ms, for: 2s, kind: crash, nodes: n3, how: kill}
  - {at: 4800ms, for: 2s, kind: crash, nodes: n2, how: kill}
  - {at: 4900ms, for: 100ms, kind: disk_rollback, nodes: n1}
expect: {stale_reads: checked}
