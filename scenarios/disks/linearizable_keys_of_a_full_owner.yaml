# The first owner of a third of the keys is full.
name: linearizable_keys_of_a_full_owner
proves: the other two replicas serve its keys at their usual speed
duration: 40s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  store: {memtable: 256KiB, log_segment: 256KiB}
clients:
  - {name: fill, count: 2, preload: true, key_prefix: f, keys: 1000, value_size: 1KiB,
     values: random}
  - {name: app, count: 24, start: 20s, node: any, rate: 60, keys: 6, value_size: 16,
     mix: {get: 1, incr: 1}}
faults:
  - {at: 5s, kind: disk, nodes: n1, disk: {capacity: 2200KiB, reports_free_space: true}}
expect:
  objectives:
    - {clients: app, requests: writes, within: 150ms, at_least: 99%}
    - {clients: app, requests: reads, within: 150ms, at_least: 99%}
