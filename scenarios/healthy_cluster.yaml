# Proves that a cluster without any fault answers everything, leaves no sibling that a plain
# sequence of writes would not explain, and agrees on every key; with memtables so small that
# flushes and compactions run all the while.
name: healthy_cluster
proves: without faults every request is answered and all replicas agree
duration: 12s
converge_within: 30s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - name: causal
    count: 2
    rate: 40
    start: 50ms
    keys: 20
    key_prefix: "causal:"
    value_size: 64..512
    mix: {read: 2, put: 3, delete: 1}
  - name: plain
    count: 2
    rate: 40
    start: 50ms
    keys: 20
    key_prefix: "plain:"
    mix: {get: 2, set: 3, remove: 1}
expect:
  figures:
    - {figure: availability_permille, at_least: 1000}
    - {figure: operations, at_least: 200}
    - {figure: read_repairs, at_most: 20} # a read that meets a write
