# Little is in memory, so a replica waits for a block before it merges a write, and now and then the
# disk takes very long for it. So some writes still wait when their partition is dropped.
name: write_waits_while_key_moves
proves: a write that waits for the disk leaves no copy on a node that has given its key away
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  store: {memtable: 16KiB, cache: 16KiB, block: 1KiB}
disk:
  read_latency: {parts: [{weight: 50, low: 100us}, {weight: 1, low: 1s}]}
clients:
  - {count: 30, nodes: "n1..n3", node: any, rate: 200, start: 500ms, keys: 100, value_size: 500, mix: {set: 1}}
faults:
  - {at: 2s, kind: join, nodes: "n4 n5"}
