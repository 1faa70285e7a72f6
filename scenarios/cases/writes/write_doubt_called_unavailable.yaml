# A write that some replicas have is reported as one that nobody has.
#
# Made by dunlin-sim shrink from scenarios/repair/hint_counts_as_copy.yaml, seed 1. It failed by
# phantom_values: write #2 to key 32 is there although its client was told that nothing was
# written
# proof: engine/node/coordinator/write_round.c
# - has_changed ? OPERATION_IN_DOUBT :
name: write_doubt_called_unavailable
duration: 10710ms
converge_within: 60s
cluster: {nodes: 4, request_timeout: 500ms, limits: {hints: 4KiB}, keyspace: {dw: 0}}
clients:
  - {name: left, count: 1, context: last}
operations:
  - {at: 10700ms, client: left1, node: n4, put: k5}
  - {at: 10700ms, client: left1, node: n4, put: k32, size: 6400}
faults:
  - {at: 200ms, kind: partition, groups: ["n2 n4 left1", "n1 n3"]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
