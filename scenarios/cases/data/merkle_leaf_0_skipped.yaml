# Sums over trees leave out the first leaf.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n4 and n3 have different
# trees over partition 1; their owners differ on k486
# proof: engine/data/difference.c
# - folded[i] = difference_digest(digests[i]);
# + folded[i] = i == 0 ? 0 : difference_digest(digests[i]);
name: merkle_leaf_0_skipped
duration: 1173ms
converge_within: 60s
cluster:
  clock_bound: 0
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: left, count: 1, keys: 600}
operations:
  - {at: 1170ms, client: left1, node: n2, put: k486}
faults:
  - {at: 100ms, kind: partition, for: 1100ms, groups: ["n2 n4 left1", "n1 n3"]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
