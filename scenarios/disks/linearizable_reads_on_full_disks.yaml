# All disks are full, and writes of some linearizable keys are refused.
name: linearizable_reads_on_full_disks
proves: a refused write leaves its key readable
duration: 50s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  store: {memtable: 256KiB, log_segment: 256KiB}
clients:
  - {name: fill, count: 2, preload: true, keys: 1000, value_size: 1KiB, values: random}
  - {name: writer, start: 12s, stop: 20s, keys: 5, value_size: 16, mix: {set: 1}}
  - {name: reader, count: 3, start: 30s, node: any, think_time: 1s, keys: 5, mix: {get: 1}}
faults:
  - {at: 5s, kind: disk, nodes: all, disk: {capacity: 2200KiB, reports_free_space: true}}
expect:
  objectives:
    - {clients: reader, requests: reads, within: 2s, at_least: 99%}
