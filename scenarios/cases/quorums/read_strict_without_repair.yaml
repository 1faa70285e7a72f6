# Strict reads with R + W = N + 1 answer without repairing first.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads.yaml, seed 1. It failed by
# regular_reads: a read of k2 that began at 2.402416 s gave nothing and missed write #1, which an
# earlier read had shown at 2.401815 s
# proof: tests/planted/read_strict_without_repair.patch
name: read_strict_without_repair
duration: 2404ms
converge_within: 60s
cluster: {checks_strict: false, nodes: 3, keyspace: {sloppy: false, strict: true, dw: 0}, read_repair: false}
network: {connection_timeout: 700ms, link: {latency: {low: 300us}}}
clients:
  - {name: reader, count: 1}
  - {name: stuck_a, count: 1}
operations:
  - {at: 700ms, client: stuck_a1, node: n3, put: k2}
  - {at: 2400ms, client: reader1, node: n3, read: k2}
  - {at: 2400ms, client: reader1, read: k2}
faults:
  - {at: 1ms, kind: partition, for: 701ms, groups: [marked, "n1 n3 n2"], when: {mark: write_minted}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 3}
