# ScyllaDB: replicas compared checksums of about a hundred partitions each. When one row differed,
# all hundred were sent. https://github.com/scylladb/scylladb/issues/3033
# Dunlin: below a leaf that differs it compares the digests of keys, and sends only what differs.
# One node misses 20 writes at most. Each of their keys moves three times at most: its peer fetches
# it before it learns to push, and the node's own exchange may fetch it in the same moment.
name: over_streaming
proves: an exchange sends the keys that differ, and not their neighbours
duration: 8s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  handoff_interval: 0
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, count: 10, rate: 1500, start: 1s, stop: 3s, keys: 3000, mix: {set: 1}}
  - {name: late, nodes: n2, think_time: {low: 50ms}, start: 5s, stop: 6s, keys: 3000, request: {w: 1}, mix: {put: 1}}
faults:
  - {at: 4900ms, for: 1200ms, kind: crash, nodes: n1}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
    - {figure: tree_keys_synced, at_most: 60}
