# A read is answered by one replica fewer than R.
#
# Made by dunlin-sim shrink from scenarios/majority_minority.yaml, seed 1. It failed by
# regular_reads: a read of k7 that began at 0.025600 s gave nothing and missed write #1, which had
# been acknowledged at 0.022530 s
# proof: engine/node/coordinator/quorum/quorum_round.c
# - return quorum_count(slots) >= quorum->r && count_owners(round, slots) >= quorum->pr &&
# + return slots != 0 && quorum_count(slots) + 1 >= quorum->r && count_owners(round, slots) >=
# + quorum->pr &&
# scenario: majority_minority by regular_reads
name: read_r_minus_one
duration: 27ms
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
  - {name: minority, count: 1}
operations:
  - {at: 20ms, client: majority1, node: n3, put: k7}
  - {at: 25ms, client: minority1, node: n1, put: k7}
faults:
  - {at: 10ms, kind: partition, for: 20ms, groups: ["n2 n3 majority1", "n1 minority1"]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
