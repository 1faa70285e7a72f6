# The writes take a third of the disks' time, and the flushes of their memtables as much again.
name: flush_refuses_nothing
proves: a flush leaves the disk to the log, so a steady load below the capacity is served
duration: 20s
cluster: {nodes: 3, partitions: 64, store: {memtable: 12MiB, log_allocate: false}}
disk: {bandwidth: 3MiB}
clients:
  - {count: 6, rate: 100, start: 1s, keys: 1000000, value_size: 10000, values: random,
     mix: {set: 1}}
expect:
  objectives: [{within: 1500ms, at_least: 100%}]
