# Proves that a cluster whose nodes are all restored, from checkpoints of different ages, is as old
# as the youngest of them. Keys are deleted after the first checkpoint, and their tombstones are
# collected before the others are made. Every write has three copies, so the oracles excuse the loss
# of none that any checkpoint holds.
name: restored_cluster
proves: checkpoints of different ages bring no deleted key back, and lose no write of the youngest
duration: 12s
converge_within: 60s
cluster:
  nodes: {between: 3..4}
  keyspace: {n: 3, r: 1, w: 3, sloppy: false}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
clients:
  - {name: writer, rate: 60, start: 500ms, stop: 1500ms, keys: 30, mix: {set: 1}}
  - {name: deleter, rate: 30, start: 2500ms, stop: 3500ms, keys: 30, mix: {delete: 2, set: 1}}
  - {name: later, node: any, rate: 20, start: 9s, keys: 30, mix: {get: 1}}
faults:
  - {at: 2s, kind: checkpoint, nodes: all}
  - {at: 7s, kind: checkpoint, nodes: {one_of: ["n1 n2", "n2 n3", "n1 n2 n3"]}}
  - {at: 8s, for: 500ms, kind: restore, nodes: all}
expect:
  figures:
    - {figure: restores, at_least: 3}
    - {figure: tombstones_removed, at_least: 1}
