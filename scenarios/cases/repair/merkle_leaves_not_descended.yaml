# The initiator leaves out the upper half of the leaves that differ.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n3 and n2 have different
# trees over partition 0; their owners differ on k2
# proof: engine/node/repair/anti_entropy_sums.c
# - *LIST_ADD(&exchange->leaves) = difference_group(id) << 8 | leaf;
# + if (leaf < MERKLE_LEAVES / 2) *LIST_ADD(&exchange->leaves) = difference_group(id) << 8 | leaf;
name: merkle_leaves_not_descended
duration: 260ms
converge_within: 60s
cluster:
  nodes: 3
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
  - {name: left, count: 1}
operations:
  - {at: 250ms, client: left1, put: k2}
faults:
  - {at: 250ms, kind: crash, nodes: n3, for: 10ms, how: power}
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
  - {figure: restarts, at_least: 1}
