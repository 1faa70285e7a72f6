# Deletes come steadily. By the time of their collection the tombstones lie in tables, and the cache
# is tiny. With one read at a time, GC would collect a fraction of them, or hold the deletes up.
name: tombstone_gc_keeps_up
proves: tombstones do not pile up when they must be read from the disk, and deletes keep their rate
duration: 8s
cluster:
  nodes: 1
  partitions: 8
  keyspace: {n: 1, r: 1, w: 1}
  gossip_interval: 100ms
  request_timeout: 200ms
  anti_entropy_interval: 300ms
  store: {memtable: 64KiB, block: 1KiB, cache: 4KiB}
disk: {read_latency: {low: 1ms}}
clients:
  - {name: deleter, count: 32, rate: 3000, start: 1s, keys: 50000, mix: {remove: 1}}
expect:
  backlogs: checked
  figures:
    - {figure: availability_permille, at_least: 1000}
    - {figure: operations, at_least: 20000}
    - {figure: tombstones_removed, at_least: 14000}
  marks: [tombstone_collected]
