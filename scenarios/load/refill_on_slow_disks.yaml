# The writes take less than half of the disks' time. n3 has no clients of its own, and must slow its
# streams down all the same.
name: refill_on_slow_disks
proves: a refill leaves slow disks to a steady load below the capacity
duration: 16s
converge_within: 600s
cluster: {nodes: 3}
disk: {bandwidth: 200KiB}
clients:
  - {count: 6, nodes: n1 n2, rate: 80, start: 2s, keys: 5000, stored: true, value_size: 1000,
     values: random, mix: {set: 1}}
faults: [{at: 6s, kind: disk_wipe, nodes: n3}]
expect:
  availability: measured
  objectives: [{at_least: 100%}]
