# n3 owns both keys. It reads k0 while its clock is two hours ahead, and writes k1 while its clock
# is two hours behind. Both have an hour to live.
# proof: engine/node/coordinator/update_route.c
# - !clock_skew_is_alone(node)
# + true
name: one_wrong_clock_ends_no_lease
duration: 8s
cluster:
  nodes: 5
  partitions: 1
  request_timeout: 500ms
  gossip_interval: 100ms
  keyspace: {linearizable: true}
clients:
  - {name: c, count: 1, keys: 2}
operations:
  - {at: 1s, client: c1, node: n1, set: k0, ttl: 1h, reply: ok}
  - {at: 3s, client: c1, node: n3, get: k0, reply: value}
  - {at: 5s, client: c1, node: n3, set: k1, ttl: 1h, reply: ok}
  - {at: 7s, client: c1, node: n1, get: k0, reply: value}
  - {at: 7s, client: c1, node: n1, get: k1, reply: value}
faults:
  - {at: 2s, kind: clock_step, nodes: n3, by: 2h}
  - {at: 4s, kind: clock_step, nodes: n3, by: -4h}
  - {at: 6s, kind: clock_step, nodes: n3, by: 2h}
expect: {activity: off, marks: [owner_doubts_clock]}
