# Both sides of a partition go on counting. Each sees only its own increments, so the replies
# repeat. When the sides meet, all increments count: those of a counter that both had, and those of
# one that each side founded. A DEL on one side takes the other side's increments along.
name: counters_across_a_partition
proves: increments on both sides of a partition all count, unless their generation has ended
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  anti_entropy_interval: 300ms
clients:
  - {name: left, nodes: n1, keys: 3}
  - {name: right, nodes: n2, keys: 3}
operations:
  - {at: 1s, client: left1, incr: k0, by: 10, reply: 10}
  - {at: 1s, client: left1, incr: k2, by: 10, reply: 10}
  - {at: 7s, client: left1, incr: k0, reply: 11}
  - {at: 7s, client: right1, incr: k0, reply: 11}
  - {at: 7s, client: right1, decr: k0, by: 5, reply: 6}
  - {at: 7s, client: left1, incr: k1, by: 2, reply: 2}
  - {at: 7s, client: right1, incr: k1, by: 3, reply: 3}
  - {at: 7s, client: left1, remove: k2, reply: ok}
  - {at: 7500ms, client: right1, incr: k2, reply: 11}
  - {at: 11500ms, client: left1, get: k0, reply: 7}
  - {at: 11500ms, client: right1, get: k0, reply: 7}
  - {at: 11500ms, client: left1, get: k1, reply: 5}
  - {at: 11700ms, client: right1, incr: k1, reply: 6}
  - {at: 11700ms, client: right1, get: k2, reply: nil}
faults:
  - {at: 2s, for: 6s, kind: partition, groups: [n1 left, n2 n3 right]}
