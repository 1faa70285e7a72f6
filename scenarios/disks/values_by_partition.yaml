# Nodes with far more data than cache gather their large values by partition, and hand partitions
# over. They lose their power in the middle of both, and the disk of one rots.
name: values_by_partition
proves: values survive being gathered by partition, and the trimming of partitions that have moved
duration: 8s
converge_within: 120s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2}
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 600ms
  anti_entropy_interval: 1s
  scrub_interval: 2s
  fixed_limits: {compaction_piece: 1KiB}
  limits: {inline_value: 256}
  store: {memtable: 16KiB, table: 32KiB, log_segment: 16KiB, cache: 16KiB}
clients:
  - {name: writer, count: 3, rate: 300, keys: 1000, value_size: 600..1KiB, values: random, mix: {set: 8, get: 2, delete: 1}}
faults:
  - {at: 1s, for: 200ms, kind: crash, how: power, nodes: marked, when: {mark: values_gathered}}
  - {at: 3s, for: 500ms, kind: disk, nodes: n2, disk: {bit_rot: 1/100}}
  - {at: 4s, kind: join, nodes: n4}
  - {at: 4s, for: 200ms, kind: crash, how: power, nodes: marked, when: {mark: table_trimmed}}
expect:
  marks: [values_gathered, partition_dropped, table_trimmed, value_table_dropped]
