# The context after a put claims all that its replica has written to the key, shown or not.
#
# Made by dunlin-sim shrink from scenarios/quorums/seen_is_what_was_shown.yaml, seed 1. It failed by
# regular_reads: a read of k0 that began at 0.011600 s gave #3 and missed write #1, which had been
# acknowledged at 0.006260 s
# proof: engine/node/replica/replica_mint.c
# - uint64_t first = is_own ? last + 1 : dot.counter;
# + uint64_t first = is_own ? last - last + 1 : dot.counter;
name: context_claims_superseded
duration: 23ms
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, sloppy: false, strict: true, dw: 0}
  partitions: 64
clients:
  - {name: owner, count: 1, context: last}
  - {name: stranger, count: 1, context: last}
  - {name: reader, count: 1}
operations:
  - {at: 5ms, client: owner1, put: k0}
  - {at: 11ms, client: reader1, read: k0}
  - {at: 8ms, client: stranger1, node: n1, put: k0}
  - {at: 10ms, client: stranger1, put: k0}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
