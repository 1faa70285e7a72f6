# Proves that an exchange ends when more differs than its sums can tell: a node missed thousands of
# changes to the keys of two large trees, of which it has older versions. Then fewer leaves are
# compared at a time.
name: most_of_a_tree_differs
proves: an exchange finds every key when more differs than one answer can tell
duration: 8s
converge_within: 30s
cluster:
  nodes: 2
  partitions: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 10s
  read_repair: false
clients:
  - {name: writer, count: 60, rate: 4000, nodes: n1, start: 1s, stop: 4s, keys: 8000, mix: {set: 1}}
  - {name: late, count: 60, rate: 8000, nodes: n1, start: 5s, stop: 7s, keys: 8000, mix: {set: 1}}
faults:
  - {at: 4500ms, for: 3s, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 6000}
    - {figure: tree_bytes_per_key, at_most: 50}
