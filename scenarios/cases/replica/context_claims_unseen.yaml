# The context after a put claims siblings that the client has not seen.
#
# Made by dunlin-sim shrink from scenarios/concurrent_writers.yaml, seed 1. It failed by
# replica_monotone: n1 held #2 of k3, and holds neither it nor what superseded it any more
# proof: engine/node/replica/replica_mint.c
# - if (!is_own && !is_deletion)
# + if (mint->blind && !is_deletion)
# scenario: concurrent_writers by replica_monotone regular_reads
name: context_claims_unseen
duration: 2630ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 4, keys: 4, context: last}
  - {name: careless, count: 1, keys: 4}
  - {name: merger, count: 1, keys: 4}
operations:
  - {at: 2090ms, client: writer1, put: k3}
  - {at: 2300ms, client: writer2, put: k3}
  - {at: 2590ms, client: writer1, put: k3}
  - {at: 2590ms, client: writer1, put: k3}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 4}
