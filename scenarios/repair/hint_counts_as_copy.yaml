# Proves that a hint is a copy like any other where it counts towards W: on one side of a partition
# a single owner of a key and a stand-in acknowledge its writes, then the owner's disk is lost for
# good. The room for hints is so small that some are refused, and those must not be counted.
name: hint_counts_as_copy
proves: a write that an owner and a stand-in acknowledged survives the loss of the owner
duration: 10s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  request_timeout: 500ms
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
  limits: {hints: 4KiB}
clients:
  - {name: left, count: 3, nodes: "pick:1 pick:2", node: any, rate: 40, start: 1s, stop: 5s, keys: 60, context: last, mix: {put: 1}}
faults:
  - {at: 2s, for: 5s, kind: partition, groups: ["pick:1 pick:2 left", "pick:3 pick:4"]}
  - {at: 5500ms..6s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
expect:
  marks: [write_acknowledged_by_hints]
