# Proves that an exchange over many partitions stays cheap. Nearly each of a thousand partitions has
# a few keys that one node misses, so the roots of all trees and the sums over most are sent. Two
# exchanges that find nothing count, too: those of the first moments of the cluster.
name: many_partitions_differ
proves: few keys that differ in each of many partitions cost at most 50 bytes beside their data
duration: 8s
converge_within: 60s
cluster:
  nodes: 2
  partitions: 1024
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 10s
  read_repair: false
clients:
  - {name: writer, count: 64, rate: 6000, nodes: n1, start: 1s, stop: 4s, keys: 20000, mix: {set: 1}}
  - {name: late, count: 32, rate: 3400, nodes: n1, start: 5s, stop: 6s, keys: 20000, mix: {set: 1}}
faults:
  - {at: 4500ms, for: 2s, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1500}
    - {figure: tree_bytes_per_key, at_most: 50}
