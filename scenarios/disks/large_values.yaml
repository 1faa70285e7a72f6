# Large values are written over until their garbage is collected, while nodes lose their power, the
# disk of one rots, and a backup is taken. Every value that is lost comes back from the replicas.
name: large_values
proves: values in value tables survive garbage collection, crashes, rot and a backup
duration: 6s
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2}
  partitions: 8
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 600ms
  anti_entropy_interval: 1s
  limits: {inline_value: 256}
  store: {memtable: 16KiB, table: 16KiB, log_segment: 16KiB, cache: 16KiB}
clients:
  - {name: writer, count: 3, rate: 300, keys: 150, value_size: 600..1KiB, values: random, mix: {set: 6, get: 3, delete: 1}}
faults:
  - {at: 1500ms, for: 300ms, kind: crash, how: power, nodes: n1}
  - {at: 2500ms, for: 1s, kind: disk, nodes: n2, disk: {bit_rot: 1/100}}
  - {at: 4s, kind: backup, nodes: n3}
  - {at: 5s, for: 200ms, kind: crash, how: kill, nodes: n3}
expect:
  marks: [value_table_installed, values_relocated, value_table_dropped, merge_job_begun]
  figures:
    - {figure: backups, at_least: 1}
