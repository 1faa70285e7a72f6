# Increments cross slow links, and a node pauses. Afterwards none may get -BUSY.
# proof: engine/node/coordinator/update_route.c
# - request->began, timeout)
# + request->began, (struct duration){timeout.nanoseconds * 3 / 4})
name: owner_stays_busy_after_a_pause
seed_offset: 455976
duration: 8s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  request_timeout: 722ms
  hedge_after: 0
  gossip_interval: 100ms
  suspect_after: 327ms
  read_repair: true
network: {link: {latency: {low: 100us, high: 23ms}}}
clients:
  - {name: sessions, count: 4, node: any, rate: 60, start: 500ms, stop: 4s, key_prefix: s,
     value_size: 1000, mix: {set: 3, get: 1}}
  - {name: count, count: 8, node: any, rate: 200, start: 500ms, key_prefix: c, keys: 5,
     mix: {incr: 1}}
faults:
  - at: 700ms
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: n5
    for: 2837ms
    one_way: true
    link: {latency: {low: 150ms}}
  - {at: 3773ms, kind: pause, nodes: n3, for: 330ms}
expect: {availability: checked}
