# n2 is being replaced, and its disk is too full to pass its hints on. The move must end.
# proof: mark hints_transferred
name: full_leaver_keeps_its_hints
duration: 71s
cluster:
  nodes: 5
  founders: 3
  partitions: 16
  store: {memtable: 64KiB, log_segment: 64KiB, table: 32KiB}
  keyspace: {dw: 0}
clients:
  - name: filler
    count: 4
    nodes: n1
    stop: 26s
    rate: 90
    keys: 100000
    value_size: 1KiB
    values: random
    mix: {set: 1}
  - {name: later, count: 2, nodes: n4, start: 61s, rate: 10, key_prefix: l, mix: {set: 1}}
faults:
  - {at: 1s, kind: disk, nodes: n1, disk: {capacity: 1400KiB, reports_free_space: true}}
  - {at: 1s, kind: disk, nodes: n2, disk: {capacity: 1320KiB, reports_free_space: true}}
  - {at: 1s, kind: disk, nodes: n3, disk: {capacity: 1240KiB, reports_free_space: true}}
  - {at: 22s, kind: disk, nodes: n3, disk: {capacity: 1200KiB, reports_free_space: true}}
  - {at: 23s, kind: replace, from: n1, to: n4}
  - {at: 23s, kind: replace, from: n2, to: n5}
expect:
  marks: [write_meets_full_disk, session_only_gave, hints_transferred]
  objectives:
    - {clients: later, at_least: "100%"}
  figures:
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: writes_lost, at_most: 0}
reaches:
  - {figure: writes, at_least: 1}
