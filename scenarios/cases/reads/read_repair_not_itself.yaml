# Read repair leaves out the coordinator itself.
#
# Made from scenarios/read_repair.yaml.
# proof: engine/node/coordinator/read_repair.c
# - if (!is_self(node, slot->member))
# + if (!is_self(node, slot->member) || !tracked)
name: read_repair_not_itself
seed_offset: 39
duration: 12s
converge_within: 10s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 0
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, node: any, rate: 120, in_flight: 2, start: 1s, stop: 7s, keys: 30, context: last, value_size: 16KiB, mix: {put: 4, delete: 1}}
  - {name: reader, count: 3, nodes: "pick:1", failover: false, rate: 250, in_flight: 2, start: 8s, keys: 30, mix: {read: 1}}
faults:
  - {at: 2s, for: 2s, kind: partition, groups: ["pick:1", "rest"]}
  - {at: 6s, for: 1500ms, kind: crash, how: kill, nodes: "pick:2"}
  - {at: 4500ms, for: 1s, kind: pause, nodes: "pick:3"}
expect:
  figures:
    - {figure: tree_keys_synced, at_most: 0}
    - {figure: hints_stored, at_most: 0}
