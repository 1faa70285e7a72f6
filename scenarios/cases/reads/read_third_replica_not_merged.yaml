# A read counts the third replica and does not merge what it says.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads.yaml, seed 1. It failed by
# regular_reads: a read of k5 that began at 0.018600 s gave nothing and missed write #1, which had
# been acknowledged at 0.014145 s
# proof: engine/node/coordinator/read_repair.c
# - merge_differing(node, request, slot, payload, known)
# + slot->stands_for == 2 ? READ_IS_MERGED : merge_differing(node, request, slot, payload, known)
name: read_third_replica_not_merged
duration: 18263960ns
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  gossip_interval: 500ms
  suspect_after: 2s
  dead_after: 4s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always}
  partitions: 64
network: {connection_timeout: 700ms, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 10ms, client: writer1, node: n2, put: k5}
  - {at: 18ms, client: writer1, node: n3, put: k5}
faults:
  - {at: 10ms, kind: cut, from: n2, to: n3}
expect: {regular_reads: checked, monotonic_reads: checked}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
