# n3 owns both keys, which live for an hour. Its clock is two hours ahead, then two hours behind,
# and then right again. It must neither find k0 expired, nor give k1 a deadline that has passed.
# proof: engine/node/coordinator/update_apply.c
# - if (lone_clock_is_doubted(node))
# + if (false)
name: one_wrong_clock_ends_no_lease
duration: 9s
cluster:
  nodes: 5
  partitions: 1
  request_timeout: 500ms
  gossip_interval: 1s
  keyspace: {linearizable: true}
clients:
  - {name: c, count: 1, keys: 2}
operations:
  - {at: 1s, client: c1, node: n1, set: k0, ttl: 1h, reply: ok}
  - {at: 2500ms, client: c1, node: n1, setnx: k0, reply: "no"}
  - {at: 3s, client: c1, node: n3, get: k0, reply: UNAVAILABLE}
  - {at: 5s, client: c1, node: n3, set: k1, ttl: 1h, reply: UNAVAILABLE}
  - {at: 5500ms, client: c1, node: n1, set: k1, ttl: 1h, reply: ok}
  - {at: 8s, client: c1, node: n3, get: k0, reply: value}
  - {at: 8s, client: c1, node: n3, get: k1, reply: value}
faults:
  - {at: 2s, kind: clock_step, nodes: n3, by: 2h}
  - {at: 4s, kind: clock_step, nodes: n3, by: -4h}
  - {at: 7s, kind: clock_step, nodes: n3, by: 2h}
expect: {activity: off, marks: [owner_doubts_clock, clock_stands_alone, clock_rejoins]}
