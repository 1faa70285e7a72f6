# Proves that DBSIZE counts every key, and none that was deleted or has expired, while it takes most
# of its answer from the counts that replicas keep. The cluster begins at the version before those
# counts, so nodes count their older keys beside writes and a crash. Then replicas fall behind, lose
# a disk or a part of one, and give partitions away. Writes are rare, so few keys are in doubt.
name: key_counts
proves: DBSIZE is right with deletes and deadlines, after an upgrade, damage, repair and moves
duration: 20s
converge_within: 60s
cluster:
  nodes: 5
  founders: 4
  node_settings: [{nodes: n1..n4, old_program: true, old_version: 13}]
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  partitions: 8
  read_repair: false
  request_timeout: 400ms
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 1h
  anti_entropy_interval: 2s
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: plain, node: any, rate: 40, keys: 150, mix: {set: 3, remove: 1}}
  - {name: brief, node: any, rate: 20, key_prefix: t, keys: 60, ttl: 100ms..3s, mix: {set: 1}}
  - {name: other, node: any, rate: 20, database: 1, key_prefix: o, keys: 60, mix: {set: 2, remove: 1}}
  - {name: counter, node: any, rate: 10, keys: 1, mix: {keys: 1}}
  - {name: other_counter, node: any, rate: 5, database: 1, keys: 1, mix: {keys: 1}}
faults:
  - {at: 1s, for: 100ms, kind: upgrade, nodes: n1..n4}
  - {at: 4s, kind: raise_version}
  - {at: 4500ms, for: 1s, kind: crash, nodes: n1}
  - {at: 7s, for: 700ms, kind: pause, nodes: n3}
  - {at: 9s, for: 300ms, kind: disk_wipe, nodes: n4}
  - {at: 12s, kind: join, nodes: n5}
  - {at: 14s, kind: leave, nodes: n2}
  - {at: 16s, kind: bit_rot, nodes: n3}
expect:
  marks: [databases_counted, partitions_counted, partitions_left_to_walk, census_meets_expired_key]
