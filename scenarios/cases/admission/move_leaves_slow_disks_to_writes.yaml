# The writes take less than half of the disks' time. Streams never went below 16 MiB a second, which
# is more than these disks have, so half of the writes were refused until the move ended.
# proof: engine/node/core/bulk_rate.c
# - stream_brake_note_queue(&rate->brakes[work]);
# + (void)rate;
name: move_leaves_slow_disks_to_writes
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
