# Proves what sync: interval promises, with one copy of each key: a process that is killed loses
# nothing that it acknowledged, however slowly its disk takes writes; and a power loss takes nothing
# that is older than the interval. Its segments are not allocated in advance: the first sync of each
# must take its name along.
name: interval_sync
proves: a kill loses nothing, and a power loss only what is younger than the interval
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms}
disk:
  write_latency: {kind: uniform, low: 1ms, high: 40ms}
clients:
  - {name: client, count: 6, node: any, rate: 150, start: 1s, stop: 8s, keys: 60, context: last, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 2s..2500ms, for: 200ms, kind: crash, how: kill, nodes: all}
  - {at: 3s..3500ms, for: 200ms, kind: crash, how: kill, nodes: all}
  - {at: 4s..4500ms, for: 200ms, kind: crash, how: kill, nodes: all}
  - {at: 5s..5500ms, for: 200ms, kind: crash, how: kill, nodes: all}
  # This comes long after the last start, which synced everything, and while writes go on: their
  # interval ends all the same.
  - {at: 7500ms..7900ms, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 10s, for: 300ms, kind: crash, how: power, nodes: all}
