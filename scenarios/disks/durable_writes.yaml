# Proves DW: under a policy that would never sync of itself, a write that was acknowledged with DW
# is on that many disks, so that a power loss of all nodes at once takes none of them, although
# their disks take long to sync. One group asks for one disk, one for all.
name: durable_writes
proves: what was acknowledged with DW survives a power loss of every node
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 1}
  keyspaces:
    - {prefix: "all:", n: 3, r: 1, w: 3, dw: 3, sloppy: false}
  read_repair: false
  anti_entropy_interval: 1s
  store: {sync: never, memtable: 64KiB, log_segment: 16KiB}
disk:
  sync_latency: {kind: uniform, low: 10ms, high: 60ms}
clients:
  - {name: one, count: 3, node: any, rate: 60, start: 1s, keys: 30, key_prefix: "one:", context: last, mix: {put: 4, delete: 1}}
  - {name: everyone, count: 3, node: any, rate: 60, start: 1s, keys: 30, key_prefix: "all:", mix: {read: 1, put: 4}}
faults:
  - {at: 3s..4s, for: 500ms, kind: crash, how: power, nodes: all}
  - {at: 6s..7s, for: 500ms, kind: crash, how: power, nodes: all}
  - {at: 8s..8500ms, for: 500ms, kind: crash, how: power, nodes: all}
  # This lasts to the end, so that no client writes anew what the loss of power takes.
  - {at: 9500ms..10s, for: 3s, kind: crash, how: power, nodes: all}
