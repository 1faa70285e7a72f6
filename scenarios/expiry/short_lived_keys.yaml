# Proves that the space of expired keys comes back without reads. A client writes new keys only,
# about three times what a disk holds, and never reads or deletes one. No write may be refused.
name: short_lived_keys
proves: under a steady load of short-lived keys, the disks do not fill
duration: 60s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 100ms
  request_timeout: 300ms
  anti_entropy_interval: 300ms
  store: {memtable: 32KiB, block: 1KiB, table: 32KiB, log_segment: 32KiB, compression: none}
disk: {capacity: 1MiB}
clients:
  - {name: cache, count: 1, node: any, rate: 50, start: 1s, keys: 4000, distribution: sequential, value_size: 1000, ttl: 200ms..1s, mix: {set: 1}}
expect:
  figures:
    - {figure: writes_refused_for_space, at_most: 0}
    - {figure: expired_removed, at_least: 2700}
  marks: [expired_removed]
