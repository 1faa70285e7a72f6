# Proves that a node which has lost its disk gets most of its keys once. Two peers have all of them,
# and it asks both at the same time, from opposite ends: what both bring is little.
name: lost_disk_refilled_once
proves: a lost disk is refilled by each key once, and not by each peer anew
duration: 8s
converge_within: 90s
cluster:
  nodes: 3
  partitions: 64
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
clients:
  - {name: writer, count: 32, rate: 5000, start: 1s, stop: 5s, keys: 8000, node: any, context: none, mix: {set: 1}}
faults:
  - {at: 6s, for: 300ms, kind: disk_wipe, nodes: n3}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 5000, at_most: 10000}
