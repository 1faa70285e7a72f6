# Proves that one node with a crawling processor and disk holds up neither reads nor writes of the
# others, and loses nothing.
name: slow_node
proves: a slow node delays other nodes only briefly and loses nothing
duration: 12s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  hedge_after: 50ms
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
clients:
  - {name: client, count: 3, nodes: "pick:2 pick:3 pick:4", node: any, rate: 50, start: 2s, keys: 20, mix: {read: 2, put: 3, delete: 1}}
faults:
  - {at: 3s, for: 7s, kind: slow, nodes: "pick:1", step_cost: {kind: uniform, low: 1ms, high: 20ms}}
  - at: 4s
    for: 5s
    kind: disk
    nodes: "pick:1"
    disk:
      write_latency: {kind: exponential, low: 1ms, mean: 20ms, high: 200ms}
      sync_latency: {kind: pareto, low: 5ms, high: 500ms, shape_hundredths: 120}
  - {at: 10s..10500ms, for: 700ms, kind: pause, nodes: "pick:1"}
expect:
  figures:
    - {figure: availability_permille, at_least: 900}
