# With hinted handoff off, a write must not leave out a replica that is late. The hint that it would
# keep for that replica is never delivered.
# proof: engine/node/coordinator/write_round.c
# - && node->config.handoff_interval.nanoseconds != 0
name: spared_without_hints
duration: 2s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: true, dw: 0}
  partitions: 1
  handoff_interval: 0
clients:
  - {count: 8, nodes: n1, rate: 400, start: 500ms, keys: 100, mix: {set: 1}}
faults:
  - {at: 1s, for: 600ms, kind: link, from: n1, to: n3, link: {latency: {low: 150ms}}}
expect:
  figures:
    - {figure: hints_stored, at_most: 0}
