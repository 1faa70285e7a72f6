# A replica that failed counts as one that answered.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads.yaml, seed 3. It failed by
# regular_reads: a read of late:161 that began at 0.020509 s gave nothing and missed write #1, which
# had been acknowledged at 0.013291 s
# proof: engine/node/coordinator/read_round.c
# - bool is_merged = merged == READ_IS_MERGED;
# + bool is_merged = status == PEER_FAILED || merged == READ_IS_MERGED;
# scenario: quorums/strict_reads by regular_reads
name: read_failure_counts
duration: 30ms
converge_within: 60s
cluster: {nodes: 3, keyspace: {sloppy: false, dw: 0}}
clients:
  - {name: late, count: 1, key_prefix: "late:", keys: 300}
operations:
  - {at: 10ms, client: late1, put: "late:161"}
  - {at: 20ms, client: late1, node: n3, read: "late:161"}
faults:
  - {at: 10ms, kind: partition, groups: ["n1 n2", n3]}
  - {at: 20ms, kind: cut, from: n1, to: n3}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
