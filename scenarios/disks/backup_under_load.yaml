# Proves that a backup holds every write and delete that was acknowledged before it began. Backups
# are taken while hints are delivered after an outage, while tombstones are collected, and while
# small memtables are flushed and compacted. A pause puts time between the members' checkpoints.
name: backup_under_load
proves: a backup of a serving cluster holds what was acknowledged before it began
duration: 10s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: {between: 2..3}, r: 1, w: {between: 1..2}}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 200ms
  store: {memtable: 64KiB}
clients:
  - {name: plain, node: any, rate: 150, keys: 300, mix: {set: 3, delete: 2, get: 1}}
faults:
  - {at: 1s, kind: backup, nodes: random}
  - {at: 2s, for: 1s, kind: crash, nodes: random}
  - {at: {between: 3s..3300ms}, kind: backup, nodes: random}
  - {at: 4500ms, kind: checkpoint, nodes: n1}
  - {at: 5s, kind: backup, nodes: random}
  - {at: 5030ms, for: {between: 500ms..1500ms}, kind: pause, nodes: random}
  # n1 is back with values whose tombstones the others have collected, and cannot learn of it.
  - {at: 8s, for: 1s, kind: partition, groups: [n1, "n2 n3 n4"]}
  - {at: 8s, for: 100ms, kind: restore, nodes: n1}
  - {at: {between: 8100ms..8400ms}, kind: backup, nodes: n2}
expect:
  figures:
    - {figure: backups, at_least: 2}
