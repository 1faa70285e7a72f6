# A slower link and a pause narrow the admission window, which must be wide again when they end.
# proof: engine/node/coordinator/admission/admission.c
# - take_off_distance(node, tickets, &tickets->members[at]);
# +
# proof: engine/node/coordinator/admission/window.c
# - met_no_queue && window->limit_before_stall != 0
# + false
# proof: engine/node/coordinator/admission/window.c
# - slowest = took;
# + ;
name: window_stays_narrow_after_a_fault
seed_offset: 863565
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
