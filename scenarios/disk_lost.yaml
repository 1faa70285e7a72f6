# Proves that a node whose disk is lost for good gets everything back from its peers by Merkle trees
# alone: handoff and read repair are off, and no client reads.
name: disk_lost
proves: Merkle trees rebuild a lost replica
duration: 8s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, rate: 60, in_flight: 2, start: 1s, keys: 80, node: any, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 4s..6s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
