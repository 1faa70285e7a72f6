# The responder does not look at the last tree of a question.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n1 and n2 have different
# trees over partition 15; their owners differ on k323
# proof: engine/node/repair/tree_reply.c
# - for (uint32_t i = 0; i < message->item_count; i++) { struct peer_tree_item item =
# - peer_tree_item_at(message, i);
# + for (uint32_t i = 0; i + 1 < message->item_count; i++) { struct peer_tree_item item =
# + peer_tree_item_at(message, i);
name: merkle_last_tree_skipped
duration: 1761ms
converge_within: 60s
cluster:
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
  - {at: 1760ms, client: left1, put: k323}
faults:
  - {at: 100ms, kind: partition, for: 1700ms, groups: ["n2 n4 left1", "n1 n3"]}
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
