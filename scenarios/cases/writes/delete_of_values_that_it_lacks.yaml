# n3 is cut off while values fill the disks of n1 and n2. Then n3 takes the deletes of these values,
# which it has never had. They must free the space, although no tombstone is collected.
# proof: mark delete_meets_unknown_value
name: delete_of_values_that_it_lacks
duration: 19s
converge_within: 180s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 2
  anti_entropy_interval: 60s
  store: {memtable: 32KiB, table: 16KiB, log_segment: 32KiB, compression: none}
disk: {capacity: 1MiB, reports_free_space: true}
clients:
  - {name: filler, count: 1, nodes: n1, rate: 80, gaps: even, start: 1s, stop: 9s, keys: 240, distribution: sequential, value_size: 4KiB, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n3, rate: 80, gaps: even, start: 11s, stop: 14s, keys: 240, distribution: sequential, mix: {remove: 1}}
  - {name: later, count: 1, nodes: n1, rate: 30, start: 17s, key_prefix: new, keys: 100, value_size: 4KiB, mix: {set: 1}}
faults:
  - {at: 900ms, kind: partition, for: 8200ms, groups: ["n1 n2 filler1", "n3"]}
expect:
  activity: off
  marks: [delete_meets_unknown_value]
  figures:
    - {figure: writes_refused, clients: filler, at_least: 10}
    - {figure: availability_permille, clients: later, at_least: 1000}
