# Proves that a node starts although tables of it cannot be opened, and that what they held comes
# back from the others by trees alone: handoff and read repair are off, and no client reads.
name: corrupt_table_restart
proves: tables that cannot be opened are healed by Merkle trees alone
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, rate: 90, start: 1s, keys: 150, node: any, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 5s..6s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 5s, kind: bit_rot, nodes: "pick:1", files: table, bits: 60}
  - {at: 9s..10s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 9s, kind: bit_rot, nodes: "pick:1", files: table, bits: 60}
  # Heavy damage destroys the trees too. After light damage they still count the lost keys, and no
  # time is left for writes to replace those keys.
  - {at: 11600ms, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 11500ms, kind: bit_rot, nodes: "pick:1", files: table, bits: 2}
