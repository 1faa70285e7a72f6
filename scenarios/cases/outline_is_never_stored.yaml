# PTTL needs no value, so replicas answer it with an outline of theirs. Where replicas differ, the
# read must fetch their objects: an outline that is merged and sent as a repair cuts the value short.
# proof: engine/node/coordinator/read_round.c
# - if (answer->status == PEER_OK) request->read.omitted = answer->omitted;
# + ;
name: outline_is_never_stored
duration: 4s
cluster:
  nodes: 4
  keyspace: {sloppy: false, strict: {one_of: [true, false]}}
  handoff_interval: 0
clients:
  - {name: writer, count: 2, node: any, rate: 40, keys: 6, value_size: 2KiB..30KiB, ttl: 1h,
     mix: {set: 3, expire: 1}}
  - {name: reader, count: 3, node: any, rate: 200, keys: 6, mix: {pttl: 4, get: 1}}
faults:
  - {at: 1s, for: 2s, kind: random, every: 500ms, lasting: 200ms, kinds: [crash, cut]}
expect: {marks: [read_answered_by_outline, read_outlines_differ]}
