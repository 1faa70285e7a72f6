# Strict reads with R + W = N + 1 answer without repairing first.
#
# Made by dunlin-sim shrink from scenarios/strict_reads.yaml, seed 1. It failed by regular_reads:
# a read of k2 that began at 1.092416 s gave nothing and missed write #1, which an earlier read
# had shown at 1.091815 s
name: read_strict_without_repair
duration: 1092ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 500ms
  suspect_after: 2s
  dead_after: 4s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always}
network: {connection_timeout: 700ms, link: {latency: {low: 300us}}}
clients:
  - {name: reader, count: 1}
  - {name: stuck_a, count: 1, context: last}
operations:
  - {at: 100ms, client: stuck_a1, node: n3, put: k2}
  - {at: 1090ms, client: reader1, node: n3, read: k2}
  - {at: 1090ms, client: reader1, read: k2}
faults:
  - {at: 10ms, kind: partition, for: 1079ms, groups: ["n3 stuck_a1", "n1 n2"]}
expect: {regular_reads: checked, monotonic_reads: checked}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
