# Proves that a node which lost unsynced writes to a power loss never gives the same dot to a
# different write: it goes on writing the very same few keys right after its crash, while the others
# still hold what it forgot. Reissued dots would make one of two different values silently vanish.
name: unclean_crash_dots
proves: no dot is given twice after a crash that lost writes
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: interval, sync_interval: 2s, memtable: 64KiB}
clients:
  - {name: writer, count: 3, nodes: "pick:1", rate: 60, start: 1s, keys: 3, context: last, mix: {put: 4, read: 1}}
  - {name: other, count: 1, nodes: "pick:2", rate: 10, start: 1s, keys: 3, mix: {put: 1, read: 2}}
faults:
  - {at: 2500ms..3500ms, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 5s..6s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 8s..9s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
