# The writes take less than half of the disks' time. Only a node whose own clients' writes queue
# slows its streams down. n3 has no clients, so it saturates its disk, and writes are refused.
# fails by: objectives
name: move_takes_the_disks
seed_offset: 1
duration: 20s
converge_within: 600s
cluster: {nodes: 4, founders: 3}
disk: {bandwidth: 200KiB}
clients:
  - {count: 6, nodes: n1 n2, rate: 80, start: 2s, keys: 5000, stored: true, value_size: 1000,
     values: random, mix: {set: 1}}
faults: [{at: 6s, kind: join, nodes: n4}]
expect:
  availability: measured
  objectives: [{at_least: 100%}]
