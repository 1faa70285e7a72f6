# Proves that a node acknowledges nothing that a failing disk refuses. When it can neither write its
# log nor make its data durable in another way, it ends. It is started again, and a power loss
# afterwards takes nothing that it had acknowledged. There is one copy only, so that no other
# replica makes up for it.
name: failing_disk
proves: nothing is acknowledged that a failing disk did not take
duration: 16s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  restart_after_halt: 200ms
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 4, node: any, rate: 60, start: 1s, keys: 30, context: last, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 2s, for: 2s, kind: disk, nodes: all, disk: {sync_error: 1/4, write_error: 1/4}}
  - {at: 4s..5s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 5500ms, for: 8s, kind: disk, nodes: all, disk: {sync_error: 1/1, write_error: 1/1}}
  - {at: 14s..15s, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  figures:
    - {figure: halts, at_least: 1}
    - {figure: disk_errors, at_least: 10}
