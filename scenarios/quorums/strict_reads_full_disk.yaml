# Proves that a strict read succeeds although the node that coordinates it has a full disk. That
# node would have to repair itself before it answers, has no space for that, and learns so at once.
name: strict_reads_full_disk
proves: when the node that coordinates a strict read has a full disk, the other owners answer
duration: 10s
converge_within: 60s
cluster:
  nodes: 6
  keyspace: {n: 5, r: 4, strict: true}
  hedge_after: 10ms
clients:
  - {name: client, count: 6, node: any, rate: 200, start: 2s, keys: 40, mix: {read: 1, put: 1}, value_size: 200..2KiB, retries: 2}
faults:
  - {at: 2500ms, for: 6s, kind: disk, nodes: "pick:1 pick:2", disk: {capacity: 64KiB}}
  # A new life needs a new log, and has no space for it.
  - {at: 3s, for: 1s..2s, kind: crash, nodes: "pick:1 pick:2"}
