# Proves that concurrent writes of many clients to the same few keys become siblings, that each one
# is kept until a client that has seen it writes over it, and that a merging client makes one value
# of them.
name: concurrent_writers
proves: concurrent writes become siblings, and a merge supersedes exactly what it saw
duration: 10s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, siblings: error}
  anti_entropy_interval: 1s
  store: {memtable: 32KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 4, node: any, rate: 40, start: 2s, keys: 4, context: last, mix: {read: 1, put: 4}}
  - {name: careless, count: 1, node: any, rate: 4, start: 2s, keys: 4, context: none, mix: {put: 1}}
  - {name: merger, count: 1, node: any, rate: 20, start: 2s, keys: 4, mix: {merge: 4, get: 1}}
expect:
  figures:
    - {figure: siblings_max, at_least: 2}
