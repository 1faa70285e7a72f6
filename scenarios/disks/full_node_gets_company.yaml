# The only node is full, and a second one joins.
name: full_node_gets_company
proves: the only replica hands keys over without space of its own
duration: 70s
cluster:
  nodes: 2
  founders: 1
  partitions: 16
  keyspace: {n: 1, r: 1, w: 1}
  store: {memtable: 64KiB, log_segment: 64KiB, table: 32KiB}
clients:
  - {name: filler, count: 4, nodes: n1, stop: 25s, rate: 90, keys: 100000,
     value_size: 1KiB, values: random, mix: {set: 1}}
  - {name: later, count: 2, nodes: n1, start: 60s, rate: 10, key_prefix: l, mix: {set: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n1, disk: {capacity: 1400KiB, reports_free_space: true}}
  - {at: 22s, kind: join, nodes: n2}
expect:
  marks: [write_meets_full_disk, session_only_gave]
  objectives:
    - {clients: later, at_least: 100%}
  figures:
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: writes_lost, at_most: 0}
