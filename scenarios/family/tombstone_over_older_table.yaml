# Bitcask: a value lay in one file and its tombstone in a later one. Only the later file was
# merged, which dropped the tombstone. After the next restart the deleted value was there again.
# https://github.com/basho/bitcask/issues/82
# Dunlin: a removal is dropped only where no deeper table has the key. The values fill two levels
# first. Then few enough are deleted for tombstones and removals to be merged above them.
name: tombstone_over_older_table
proves: compaction drops no removal that still hides an older table
duration: 9s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  request_timeout: 200ms
  anti_entropy_interval: 300ms
  store: {memtable: 2KiB, block: 1KiB, table: 8KiB, log_segment: 8KiB}
clients:
  - {name: writer, rate: 300, stop: 3s, keys: 600, distribution: sequential, mix: {put: 1}}
  - {name: deleter, rate: 30, start: 4s, stop: 5s, keys: 600, distribution: sequential, mix: {delete: 1}}
  - {name: other, rate: 100, start: 6s, keys: 300, key_prefix: other, mix: {put: 1}}
faults:
  - {at: 8s, for: 100ms, kind: crash, nodes: n1}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 10}
    - {figure: compactions, at_least: 5}
