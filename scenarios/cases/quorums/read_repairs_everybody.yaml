# A read repairs owners that hold everything already.
#
# Made by dunlin-sim shrink from scenarios/healthy_cluster.yaml, seed 1. It failed by figures:
# read_repairs of the run is 21, and at most 20 is expected
# proof: engine/node/coordinator/quorum/quorum_round.c
# - !has_shown_all(round, slot) &&
name: read_repairs_everybody
duration: 22ms
converge_within: 30s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: causal, count: 1, key_prefix: "causal:"}
operations:
  - {at: 10ms, client: causal1, put: "causal:17"}
  - {at: 10ms, client: causal1, put: "causal:8"}
  - {at: 10ms, client: causal1, put: "causal:16"}
  - {at: 20ms, client: causal1, put: "causal:18"}
expect: {figures: [{figure: read_repairs, at_most: 20}]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
