# A read counts the coordinator's own replica and ignores what it says.
#
# Made by dunlin-sim shrink from scenarios/majority_minority.yaml, seed 1. It failed by
# regular_reads: a read of k9 that began at 2.443000 s gave nothing and missed write #1, which had
# been acknowledged at 2.403140 s
# proof: engine/node/coordinator/read_round.c
# - read_merge(node, request, slot, payload, known)
# + is_self(node, slot->member) ? READ_IS_MERGED : read_merge(node, request, slot, payload, known)
name: read_own_replica_ignored
duration: 2443200us
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  anti_entropy_interval: 1s
  request_timeout: 500ms
clients:
  - {name: majority, count: 1}
operations:
  - {at: 2400ms, client: majority1, node: n3, put: k9}
  - {at: 2443ms, client: majority1, node: n3, read: k9}
faults:
  - {at: 20ms, kind: partition, for: 2420ms, groups: ["n2 n3 majority1", n1]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
