# A slower link and a pause cut the credit, which must grow again when they end.
# proof: engine/node/coordinator/admission/credit.c
# - lane->limit += cost * parts / PARTS;
# + (void)cost;
name: credit_returns_after_a_fault
seed_offset: 863636
duration: 8s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  request_timeout: 525ms
  hedge_after: 10ms
  gossip_interval: 100ms
  suspect_after: 398ms
  read_repair: true
network:
  link: {latency: {low: 28ms}}
clients:
- {name: sessions, count: 4, node: any, rate: 60, start: 500ms, stop: 4s, key_prefix: s,
   value_size: 1000, mix: {set: 3, get: 1}}
- {name: count, count: 8, node: any, rate: 200, start: 500ms, key_prefix: c, keys: 5,
   mix: {incr: 1}}
faults:
- at: 700ms
  for: 1439ms
  kind: link
  from: "pick:1"
  to: "pick:2"
  link: {latency: {low: 100ms}}
- {at: 5125ms, for: 468ms, kind: pause, nodes: random}
expect: {availability: checked}
