# Proves that a bulk load is slowed evenly to the pace of compaction, and never stopped. A store of
# a 256th of the default sizes takes values that do not compress, as fast as its disk allows. If
# level 0 went down as a whole while writers ran free, all writes would wait longer than a request
# may take.
name: bulk_load
proves: a bulk load is slowed, but no write fails or stalls
duration: 14s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  partitions: 8
  request_timeout: 500ms
  limits: {inline_value: 0} # so that compaction rewrites the values
  store: {memtable: 128KiB, table: 16KiB, log_segment: 128KiB, cache: 1MiB}
disk: {bandwidth: 8MiB}
clients:
  - {name: loader, count: 4, keys: 100000, value_size: 4KiB, values: random, think_time: {low: 0}, mix: {set: 1}}
expect:
  availability: checked # also while a disk is saturated
  figures:
    - {figure: writes_refused, at_most: 0}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: outage_milliseconds_max, at_most: 250}
    - {figure: disk_bytes_max, at_least: 6000000}
