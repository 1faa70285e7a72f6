# The writes take half of the disks' time. At the end of the move, each node flushes its memtable
# and measures how much of its tables is dead, which has only the other half.
name: join_on_slow_disks
proves: the work at the end of a move leaves the disks to a steady load below the capacity
duration: 40s
converge_within: 900s
cluster: {nodes: 4, founders: 3, store: {log_allocate: false}}
disk: {bandwidth: 200KiB}
clients:
  - {count: 6, nodes: n1 n2 n3, rate: 80, start: 2s, keys: 2000, value_size: 1000, values: random,
     mix: {set: 1}}
faults: [{at: 8s, kind: join, nodes: n4}]
expect:
  availability: measured
  objectives: [{at_least: 100%}]
