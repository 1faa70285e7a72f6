# The answers of n3 come late, so n2 takes it for silent and forwards the next write to n1. That one
# refuses, here for lack of memory. The write must then go to n3 after all, and succeed.
# proof: engine/node/coordinator/coordinator_hand.c
# - return readers != 0 ? readers : places;
# + return request->round.slot_count > 0 ? 0 : readers != 0 ? readers : places;
name: forwarded_write_needs_a_silent_replica
duration: 2s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  request_timeout: 1s
  hedge_after: 10ms
clients:
  - {name: client, count: 2}
operations:
  - {at: 500ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 1100ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 1200ms, client: client2, node: n2, set: k0, reply: ok}
faults:
  - {at: 600ms, for: 1s, kind: short_memory, nodes: n1}
  - at: 1s
    for: 600ms
    kind: link
    from: n3
    to: n2
    one_way: true
    link: {latency: {low: 300ms}}
expect:
  activity: off
  marks: [forward_hedged, hedged_copy_failed]
reaches:
  - {figure: writes, at_least: 3}
