# An overwriting put does not update the tree.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n2 and n1 have different
# trees over partition 10; the tree of n2 does not sum up what it has of k10
# proof: engine/node/replica/replica_mint.c
# - buffer_bytes(mint->object), &tally);
# + buffer_bytes(mint->object), tally.count != 0 ? &tally : NULL);
# scenario: merkle_alone by convergence
name: merkle_tally_not_updated_by_put
duration: 111ms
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
  - {name: left, count: 1, context: last}
  - {name: right, count: 1, context: last}
operations:
  - {at: 110ms, client: left1, node: n2, put: k10}
  - {at: 110ms, client: right1, put: k10}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
