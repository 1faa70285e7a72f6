# Proves that Merkle trees alone make replicas agree on keys that only one side has, only the other
# has, or both have differently; and that the trees themselves survive flushes and crashes. There
# are neither hints nor read repair.
name: merkle_alone
proves: an exchange finds every key in which two replicas differ
duration: 10s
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
  - {name: left, count: 3, nodes: "pick:1 pick:2", node: any, rate: 60, in_flight: 16, start: 1s, stop: 8s, keys: 600, context: last, mix: {put: 4, delete: 1}}
  - {name: right, count: 3, nodes: "pick:3 pick:4", node: any, rate: 60, in_flight: 16, start: 1s, stop: 8s, keys: 600, context: last, mix: {put: 4, delete: 1}}
faults:
  - {at: 2s, for: 2s, kind: partition, groups: ["pick:1 pick:2 left", "pick:3 pick:4 right"]}
  - {at: 4500ms..5s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 6s, for: 2s, kind: partition, groups: ["pick:1 pick:3 left", "pick:2 pick:4 right"]}
  - {at: 8500ms, for: 300ms, kind: crash, how: kill, nodes: all}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
