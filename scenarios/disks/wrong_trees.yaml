# A bug takes keys from one replica, and leaves its Merkle trees as they are. Reads, updates and a
# change of the cluster must not destroy the other copies, and a scrub brings the keys back.
name: wrong_trees
proves: a replica with a wrong Merkle tree destroys no other copy, and is repaired
duration: 14s
cluster:
  nodes: 4
  founders: 3
  partitions: 4
  keyspace: {n: 3, r: 2, w: 2}
  request_timeout: 300ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
clients:
  - {name: writer, count: 2, nodes: n1, rate: 40, start: 500ms, stop: 2s, keys: 20, mix: {set: 1}}
  # Deletes move the GC watermark past those writes.
  - {name: deleter, count: 1, rate: 4, start: 500ms, key_prefix: other, keys: 4, mix: {set: 1, remove: 1}}
  - {name: reader, count: 2, rate: 10, start: {one_of: [8s, 12s]}, keys: 20, mix: {get: 1}}
faults:
  - {at: 7s, for: 5s, kind: wrong_tree, nodes: n2}
  - one_of:
      - {at: 7500ms, kind: join, nodes: n4}
      - {at: 7500ms, kind: crash, nodes: n2, for: 200ms}
      - {at: 7500ms, kind: disk_wipe, nodes: n3, for: 200ms}
      - {at: 7500ms, kind: keyspaces, cluster: {keyspaces: [{name: fewer, prefix: other, n: 2, r: 1, w: 2}]}}
expect:
  marks: [tree_mismatch]
  figures:
    - {figure: writes_lost, at_most: 0}
