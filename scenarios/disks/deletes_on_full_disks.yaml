# Writes fill all disks. Then most keys are deleted, and new keys must find room again, although no
# disk ever has the space to merge its levels. Tombstones are never collected here.
name: deletes_on_full_disks
proves: full disks take deletes, and get their space back
duration: 14s
converge_within: 180s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 3, sloppy: false}
  partitions: 8
  anti_entropy_interval: 60s
  store: {memtable: 32KiB, table: 16KiB, log_segment: 32KiB, compression: none}
disk: {capacity: 1MiB, reports_free_space: true}
clients:
  - {name: filler, count: 1, rate: 100, start: 1s, stop: 5s, keys: 240, distribution: sequential, value_size: 4KiB, mix: {set: 1}}
  - {name: deleter, count: 1, rate: 80, gaps: even, start: 6s, stop: 9s, keys: 240, distribution: sequential, mix: {remove: 1}}
  - {name: later, count: 1, rate: 20, start: 12s, key_prefix: new, keys: 100, value_size: 4KiB, mix: {set: 1}}
expect:
  figures:
    - {figure: writes_refused, clients: filler, at_least: 50}
    - {figure: availability_permille, clients: deleter, at_least: 1000}
    - {figure: availability_permille, clients: later, at_least: 1000}
