# PTTL needs no value, so replicas answer it with an outline of theirs. Where replicas differ, the
# read must fetch their objects: an outline that is sent as a repair cuts the value short.
# proof: engine/node/coordinator/read_round.c
# - if (needs_objects(node, request, slot, answer))
# + if (false)
name: outline_is_never_stored
duration: 4s
cluster:
  nodes: 4
  keyspace: {sloppy: false, strict: {one_of: [true, false]}}
  handoff_interval: 0
clients:
  - {name: writer, count: 2, node: any, rate: 200, keys: 30, value_size: 2KiB..24KiB, ttl: 1h,
     mix: {set: 3, remove: 2, expire: 1}}
  - {name: reader, count: 3, node: any, rate: 200, keys: 30, mix: {pttl: 4, get: 1}}
faults:
  - {at: 1s, for: 2s, kind: random, every: 500ms, lasting: 200ms, kinds: [crash, cut]}
expect: {marks: [read_answered_by_outline, read_outlines_differ]}
