# A slow link makes two owners of a key step back, and they return one after the other. An update
# waits for both handovers, and must not get -BUSY from an idle cluster.
# proof: engine/node/coordinator/update_route.c
# - request->began, timeout)
# + request->began, (struct duration){timeout.nanoseconds * 3 / 4})
# unit test: slow_replica_test
name: two_handovers_in_a_row
duration: 6s
seed_offset: 359482
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  request_timeout: 586ms
  gossip_interval: 100ms
  suspect_after: 341ms
  read_repair: false
network: {link: {latency: {low: 11ms}}}
clients:
  - {name: sessions, count: 4, node: any, rate: 60, start: 500ms, stop: 4s, key_prefix: s,
     value_size: 1000, mix: {set: 3, get: 1}}
  - {name: count, count: 8, node: any, rate: 200, start: 500ms, key_prefix: c, keys: 5,
     mix: {incr: 1}}
faults:
  - {at: 700ms, for: 2871ms, kind: link, from: all, to: n5, one_way: true, link: {latency: 150ms}}
