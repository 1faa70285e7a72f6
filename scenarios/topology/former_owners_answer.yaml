# With w = 1 a write may be on one owner alone, and with r = 3 a read asks all three. While a
# partition moves to a fourth node, that one may hold the partition before its time. If its answer
# counted, a read could do without the owner that has the write.
name: former_owners_answer
proves: while partitions move, reads miss no write that one of the former owners has
duration: 8s
converge_within: 60s
cluster:
  nodes: 5
  founders: 4
  partitions: 64
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
clients:
  - {count: 6, node: any, rate: 2000, keys: 60, mix: {set: 1, get: 2}}
faults:
  - {at: 1s, kind: join, nodes: n5}
  - {at: 900ms, for: 6s, kind: crash, nodes: n4}
  - {at: 2s, for: 4s, kind: flap, from: n1, to: "n2 n3 n5", period: 200ms}
expect:
  marks: [read_answered_in_move]
