# Owners in another data centre come first.
#
# Made by dunlin-sim shrink from scenarios/quorums/near_replicas.yaml, seed 1. It failed by figures:
# read_microseconds_p99 of the run is 51904, and at most 20000 is expected
# proof: engine/node/core/quorum.c
# - nearness_of(site, place->list[i]) != near
# + nearness_of(site, place->list[i]) != IN_OTHER_CENTRE - near
name: centres_far_replicas_first
duration: 459ms
converge_within: 60s
cluster:
  nodes: 3
  read_repair: false
  node_settings:
    - {nodes: "n1 n2", datacentre: east}
    - {nodes: n3, datacentre: west}
  keyspace: {dw: 0}
  partitions: 64
network:
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 39ms, high: 42ms}}}
clients:
  - {name: west, count: 1, key_prefix: west}
operations:
  - {at: 458ms, client: west1, get: west0}
expect: {figures: [{figure: read_microseconds_p99, at_most: 20000}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
