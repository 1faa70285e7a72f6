# With 32 hints in each round trip of 80 ms, the west stayed stale for 13 s.
# proof: engine/node/repair/hints/hint_pass.c
# - pass->window += pass->window < HINT_WINDOW_MAX;
# + pass->window += 0;
name: long_backlog_crosses_in_few_round_trips
proves: "a distant data centre catches up at the speed of the line, whatever its distance"
edition: 2
duration: 7500ms
cluster:
  nodes: 6
  hedge_after: 120ms
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local, sloppy: false}
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
clients:
  - {datacentre: east, rate: 2500, start: 5s, stop: 7s, keys: 5000, distribution: sequential,
     mix: {set: 1}}
faults: [{at: 1s, for: 6s, kind: partition, groups: ["datacentre:east", "datacentre:west"]}]
expect:
  figures: [{figure: converged_after_milliseconds, at_most: 2000}]
