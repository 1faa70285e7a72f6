# A replica that held something newer than a write, and did not take it, is not asked again when the
# write was answered.
#
# Made by dunlin-sim shrink from scenarios/quorums/writes_reach_all.yaml, seed 1. It failed by
# figures: hints_stored of the run is 2, and at most 0 is expected
name: write_left_out_where_newer
duration: 18ms
converge_within: 2s
cluster: {nodes: 5}
clients:
  - {name: plain, count: 2, key_prefix: "plain:"}
operations:
  - {at: 10ms, client: plain2, remove: "plain:2"}
  - {at: 13ms, client: plain1, node: n3, remove: "plain:0"}
  - {at: 14ms, client: plain2, set: "plain:0"}
expect: {convergence: off, figures: [{figure: hints_stored, at_most: 0}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 3}
