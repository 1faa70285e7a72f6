# ScyllaDB: a replica increments its own share of a counter under a lock. While a tablet moved, two
# places could take that lock for one share, and increments that went to the old place could be
# lost.
# https://github.com/scylladb/scylladb/issues/18180
# Dunlin: each actor has its own share, a node takes a new actor when it drops a partition, and an
# update goes to the old and the new owners as any write does.
name: counters_while_moving
proves: every increment counts once while partitions move away from a node and back
duration: 12s
cluster:
  nodes: 5
  founders: 3
  partitions: 8
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  anti_entropy_interval: 300ms
  gossip_interval: 100ms
clients:
  - {name: counter, count: 4, nodes: n1..n3, node: any, rate: 160, start: 500ms, keys: 12, mix: {incr: 6, decr: 1, get: 2}}
faults:
  - {at: 1s..2s, kind: join, nodes: n4}
  - {at: 3s..4s, kind: join, nodes: n5}
  - {at: 6s..7s, kind: leave, nodes: n4}
expect:
  durability: checked
  marks: [write_acknowledged_in_move, partition_dropped]
  figures:
    - {figure: updates_applied, at_least: 1000}
    - {figure: availability_permille, at_least: 1000}
