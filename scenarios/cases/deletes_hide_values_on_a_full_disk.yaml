# Only n3 has the last values that filled the disks, so deletes through other nodes hide them there,
# and each is written again with its tombstone. Earlier deletes must have freed their space by then,
# although a compaction has just failed for want of it.
name: deletes_hide_values_on_a_full_disk
proves: "full disks take deletes, and get their space back"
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
  - name: filler
    count: 1
    rate: 100
    start: 1s
    stop: 5s
    keys: 240
    distribution: sequential
    value_size: 4KiB
    mix: {set: 1}
  - name: deleter
    count: 1
    rate: 80
    gaps: even
    start: 6s
    stop: 9s
    keys: 240
    distribution: sequential
    mix: {remove: 1}
  - name: later
    count: 1
    rate: 20
    start: 12s
    key_prefix: new
    keys: 100
    value_size: 4KiB
    mix: {set: 1}
expect:
  figures:
    - {figure: writes_refused, clients: filler, at_least: 50}
    - {figure: availability_permille, clients: deleter, at_least: 1000}
    - {figure: availability_permille, clients: later, at_least: 1000}
seed_offset: 13203
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: disk_errors, at_least: 1}
