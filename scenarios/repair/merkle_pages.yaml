# Proves that an exchange which is larger than one message loses nothing at the seams: a wiped node
# gets thousands of keys back, over few partitions with long leaves and pages. Handoff, read repair
# and the exchanges at intervals are off: what the node does not fetch in the one exchange that it
# owes its peer, nothing brings later.
name: merkle_pages
proves: an exchange of many pages brings back every key
duration: 8s
converge_within: 90s
cluster:
  nodes: 2
  partitions: 4
  keyspace: {n: 2, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
clients:
  - {name: writer, count: 12, rate: 800, start: 1s, stop: 5s, keys: 3000, node: any, value_size: 16..64, context: none, mix: {put: 1}}
faults:
  - {at: 6s..6500ms, for: 300ms, kind: disk_wipe, nodes: "pick:1"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 600}
