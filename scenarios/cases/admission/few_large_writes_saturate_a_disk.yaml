# The disks work without a pause, but on few pieces. The checker took them for idle, and demanded
# that no write of the flood be refused.
# proof: sim/base/meter.c
# - meter->pieces >= SATURATED_PIECES / 10 &&
# + false &&
name: few_large_writes_saturate_a_disk
seed_offset: 1
duration: 3s
cluster: {nodes: 3}
disk: {bandwidth: 10MiB}
clients: # The cluster can take 70 a second.
  - {count: 12, rate: 220, start: 1s, stored: true, keys: 500, value_size: 100000, values: random,
     mix: {getset: 1}}
expect: {marks: [overload_refused]}
