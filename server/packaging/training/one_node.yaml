# A load for which scripts/package optimizes the engine: pipelines, flushes and compactions.
name: one_node
duration: 10s
cluster: {nodes: 1, keyspace: {n: 1, r: 1, w: 1}, store: {memtable: 512KiB}}
clients:
  - name: a
    count: 4
    key_prefix: "a:"
    keys: 20000
    rate: 1000
    in_flight: 16
    pipelined: true
    mix: {get: 1, set: 1}
