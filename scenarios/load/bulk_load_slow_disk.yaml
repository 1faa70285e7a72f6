# The disk takes 1 MiB a second, and for a while each sync takes three times request_timeout.
# The log waits for a sync at the end of each segment, and all writers with it.
name: bulk_load_slow_disk
proves: a slow disk makes the load of a single node slower, and no write fails
duration: 8s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  partitions: 8
  flow_control: true
  request_timeout: 500ms
  limits: {inline_value: 0} # so that compaction rewrites the values
  store: {memtable: 128KiB, table: 16KiB, log_segment: 128KiB, cache: 1MiB}
disk: {bandwidth: 1MiB}
clients:
  - {name: loader, count: 64, timeout: 30s, keys: 100000, value_size: 4KiB, values: random,
     think_time: {low: 0}, mix: {set: 1}}
faults:
  - {at: 3s, for: 3s, kind: disk, nodes: n1, disk: {sync_latency: 1500ms}}
expect:
  figures:
    - {figure: writes_refused, at_most: 0}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: writes, at_least: 400}
