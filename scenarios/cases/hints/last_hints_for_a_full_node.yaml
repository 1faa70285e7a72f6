# n1 leaves with hints for n3, which stays and has no room for them. The move must end.
# proof: engine/node/repair/hints/hint_transfer.c
# - readiness_hints_lack_space(node)
# + false
name: last_hints_for_a_full_node
seed_offset: 396303
proves: "full nodes hand their data and their hints over"
duration: 70s
cluster:
  limits: {inline_value: 2KiB, repair_rate: 64MiB}
  nodes: 5
  founders: 3
  partitions: 16
  store: {memtable: 64KiB, log_segment: 64KiB, table: 32KiB}
  keyspace: {dw: 0}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {host_bandwidth: 0}
clients:
  - name: filler
    count: 4
    nodes: n1
    stop: 25s
    rate: 90
    keys: 100000
    value_size: 1KiB
    values: random
    mix: {set: 1}
  - {name: later, count: 2, nodes: n4, start: 60s, rate: 10, key_prefix: l, mix: {set: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n1, disk: {capacity: 1400KiB, reports_free_space: true}}
  - {at: 0s, kind: disk, nodes: n2, disk: {capacity: 1320KiB, reports_free_space: true}}
  - {at: 0s, kind: disk, nodes: n3, disk: {capacity: 1240KiB, reports_free_space: true}}
  - {at: 22s, kind: replace, from: n1, to: n4}
  - {at: 22s, kind: replace, from: n2, to: n5}
expect:
  marks: [write_meets_full_disk, session_only_gave, hints_transferred]
  objectives:
    - {clients: later, at_least: "100%"}
  figures:
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: writes_lost, at_most: 0}
reaches:
  - {figure: writes, at_least: 1}
