# Proves that a node whose disk is lost while its clock is an hour late is taken back and gets
# everything again, although its new life has a smaller number than the one that the others
# remember. The clock of n4 is as late, so that n2 does not stand alone, and serves.
name: lost_disk_late_clock
proves: a node with a lost disk and a late clock is taken back
duration: 10s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 4, rate: 60, start: 500ms, keys: 12, node: any, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 2s, kind: clock_step, nodes: n2 n4, by: -1h}
  - {at: 4s..6s, for: 500ms, kind: disk_wipe, nodes: n2}
