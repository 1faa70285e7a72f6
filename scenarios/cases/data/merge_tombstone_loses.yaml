# A delete supersedes nothing when it is merged.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 2. It failed by
# resurrected_deletes: #1 is back under k3 although delete #2, acknowledged at 1.621870 s, had
# seen it
# proof: engine/data/object/object.c
# - bool superseded = order < 0 ? covers_next(&known_right, sibling->dot)
# + bool superseded = order < 0 ? right->sibling_count > 0 && (right->siblings[0].flags &
# + SIBLING_TOMBSTONE) == 0 && covers_next(&known_right, sibling->dot)
name: merge_tombstone_loses
seed_offset: 16
duration: 1604ms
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
  - {at: 100ms, client: left1, node: n2, put: k3}
  - {at: 1600ms, client: left1, node: n3, delete: k3}
faults:
  - {at: 100ms, kind: partition, for: 1500ms, groups: ["n2 n3 left1", n1]}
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
