# A write crosses the distance to another data centre once, and the node that gets it passes it on.
# When that node stands still, and nobody has noticed yet, the others there must be asked directly.
name: relay_stands_still
proves: a write reaches a data centre in which the node that would pass it on stands still
duration: 10s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 6
  keyspace: {n: {east: 3, west: 3}, r: local, w: each}
  hedge_after: 100ms
  suspect_after: 4s
  dead_after: 10s
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5 n6", datacentre: west}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 8ms, high: 12ms}}}
clients:
  - {name: east, count: 4, nodes: "n1 n2 n3", rate: 80, start: 1s, keys: 60, mix: {set: 1}}
faults:
  - {at: 2s, for: 1500ms, kind: pause, nodes: n4}
  - {at: 4500ms, for: 1500ms, kind: pause, nodes: n5}
  - {at: 7s, for: 1500ms, kind: pause, nodes: n6}
expect:
  marks: [relay_bypassed]
  figures:
    - {figure: availability_permille, at_least: 1000}
    - {figure: write_attempt_microseconds_p99, at_most: 250000}
