# Proves that a node which is restored from an old checkpoint under load gets back what it lacks,
# answers no read with old data meanwhile, and gives no dot twice.
name: restored_node
proves: one node that is restored from a checkpoint loses no write and brings no deleted key back
duration: 10s
converge_within: 60s
cluster:
  nodes: {between: 3..5}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: client, count: 2, node: any, rate: 40, keys: 12, mix: {get: 2, put: 2, set: 2, delete: 2}}
faults:
  - {at: 1s..3s, kind: checkpoint, nodes: n1}
  - {at: 6s..7s, for: 100ms..1s, kind: restore, nodes: n1}
expect:
  figures:
    - {figure: restores, at_least: 1}
