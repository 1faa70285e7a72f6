# A read counts the third replica and ignores what it says, also as the first answer.
#
# Made by dunlin-sim shrink from scenarios/majority_minority.yaml, seed 1. It failed by
# regular_reads: a read of k12 that began at 4.862594 s gave nothing and missed write #1, which
# had been acknowledged at 4.703526 s
# proof: engine/node/coordinator/read_round.c
# - read_merge(node, request, slot, payload, known)
# + slot->stands_for == 2 ? READ_IS_MERGED : read_merge(node, request, slot, payload, known)
name: read_third_replica_ignored
duration: 4881ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  anti_entropy_interval: 1s
  request_timeout: 500ms
  partitions: 64
clients:
  - {name: majority, count: 1}
operations:
  - {at: 4700ms, client: majority1, node: n3, put: k12}
  - {at: 4862ms, client: majority1, read: k12}
faults:
  - {at: 2s, kind: partition, for: 2850ms, groups: ["n2 n3 majority1", n1]}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
