# Proves that both sides of a partition take writes (sloppy quorum, hints), and that after healing
# the replicas agree with nothing acknowledged lost and concurrent writes of both sides kept side by
# side.
name: partition_heals
proves: a healed partition loses nothing and keeps concurrent writes
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 1, w: 1}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: left, count: 2, nodes: "pick:1 pick:2", node: any, rate: 30, in_flight: 2, start: 1s, keys: 15, mix: {read: 1, put: 3, delete: 1}}
  - {name: right, count: 2, nodes: "pick:3 pick:4 pick:5", node: any, rate: 30, in_flight: 2, start: 1s, keys: 15, mix: {read: 1, put: 3, delete: 1}}
faults:
  - {at: 3s..4s, for: 3s..6s, kind: partition, groups: ["pick:1 pick:2 left", "pick:3 pick:4 pick:5 right"]}
