# Proves that writes which come while a damaged replica counts its Merkle sums anew are counted
# once, whether they lie before or after the place where the count stands: tables rot again and
# again under a steady load, and afterwards trees alone make the replicas agree. Deletes are
# forgotten all the while, but for those of which a damaged node no longer knows whether it has all
# that they took away.
name: recount_under_load
proves: writes may come while a partition is counted anew
duration: 16s
converge_within: 60s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  request_timeout: 200ms
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, cache: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
disk:
  read_latency: {low: 1ms, high: 4ms}
clients:
  - {name: client, count: 8, node: any, rate: 500, start: 1s, keys: 2000, value_size: 50..300, context: last, mix: {read: 1, put: 3, set: 2, delete: 1, remove: 1}}
faults:
  - {at: 4s..5s, kind: bit_rot, nodes: "pick:1", files: table, bits: 40}
  - {at: 6s..7s, for: 200ms, kind: crash, nodes: "pick:1"}
  - {at: 9s..10s, kind: bit_rot, nodes: "pick:1", files: table, bits: 40}
  - {at: 12s..13s, for: 200ms, kind: crash, nodes: "pick:1"}
expect:
  availability: checked # also while a disk is saturated
  marks: [recount_corrects]
  figures:
    - {figure: tree_keys_synced, at_least: 1}
    - {figure: tombstones_removed, at_least: 100}
