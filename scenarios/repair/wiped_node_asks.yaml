# Proves that a node whose disk is lost fetches all that it should hold before it says that it holds
# it: exchanges at intervals, handoff and read repair are off, so that only the exchanges which the
# node itself begins can bring anything back, over more partitions than fit in one message.
name: wiped_node_asks
proves: a wiped node gets all its partitions back by asking for them
duration: 8s
converge_within: 60s
cluster:
  nodes: 4
  partitions: 2048
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 4, rate: 60, start: 1s, stop: 5s, keys: 400, node: any, mix: {put: 5, delete: 1}}
faults:
  - {at: 6s..6500ms, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
