# Proves that no write is lost, and measures how stale reads are when R + W <= N: one replica
# answers, one acknowledges, and links are slow enough for the difference to show.
name: stale_reads
proves: with R + W <= N reads may be stale, by how much is measured
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  anti_entropy_interval: 2s
network:
  link: {latency: {kind: exponential, low: 500us, mean: 10ms, high: 200ms}}
clients:
  - {name: writer, count: 2, node: any, rate: 60, in_flight: 2, start: 1s, keys: 3, mix: {put: 1}}
  - {name: reader, count: 4, node: any, rate: 200, in_flight: 2, start: 1s, keys: 3, mix: {read: 1}}
expect:
  figures:
    - {figure: stale_reads, at_least: 1}
