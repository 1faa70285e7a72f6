# A context supersedes siblings only when it has seen all that the replica knows, as a version
# vector without dots would have it.
#
# Made by dunlin-sim shrink from scenarios/family/sibling_explosion.yaml, seed 1. It failed by
# false_concurrency: k0 ended with #2 and #3 as siblings, but #3 was written with #2 seen
# proof: engine/data/object/object.c
# - struct sibling written = sibling_of(write, minted); uint32_t kept = 0; for (uint32_t i = 0; i <
# - object->sibling_count; i++) {
# + struct sibling written = sibling_of(write, minted); uint32_t kept = 0; for (uint32_t i = 0; i <
# + object->vector.count; i++) { if (context != NULL && !vector_covers(context,
# + object->vector.dots[i])) context = NULL; } for (uint32_t i = 0; i < object->sibling_count; i++)
# + {
# scenario: family/sibling_explosion by false_concurrency
name: context_covers_all_or_nothing
duration: 20ms
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 2, context: last}
operations:
  - {at: 10ms, client: writer2, put: k0}
  - {at: 10ms, client: writer1, put: k0}
  - {at: 10ms, client: writer2, put: k0}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
