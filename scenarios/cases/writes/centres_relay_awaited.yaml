# While the node that passes a write on stands still, nobody asks those behind it.
#
# Made by dunlin-sim shrink from scenarios/quorums/relay_stands_still.yaml, seed 1. It failed by
# figures: write_microseconds_p99 of the run is 314572, and at most 250000 is expected
# proof: engine/node/coordinator/write_round.c
# - ask_without(node, request, slot->write.relay);
# scenario: quorums/relay_stands_still by figures
name: centres_relay_awaited
duration: 400ms
converge_within: 60s
cluster:
  nodes: 6
  keyspace: {n: {east: 3, west: 3}, r: local, w: each, dw: 0}
  hedge_after: 100ms
  suspect_after: 4s
  dead_after: 10s
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5 n6", datacentre: west}
  partitions: 64
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 8ms, high: 12ms}}}
  link: {latency: {low: 300us}}
clients:
  - {name: east, count: 1}
operations:
  - {at: 100ms, client: east1, set: k7}
faults:
  - {at: 100ms, kind: pause, nodes: n6, for: 400ms}
expect: {figures: [{figure: write_microseconds_p99, at_most: 250000}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
