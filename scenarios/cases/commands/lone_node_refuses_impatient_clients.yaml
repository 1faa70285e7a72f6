# A single node lets writers wait for its disk without a deadline. These give up after a second, so
# it served only those that had left.
# proof: engine/node/client/session/admission_queue.c
# - lane_is_for_writes(line) && are_patient
# + lane_is_for_writes(line)
name: lone_node_refuses_impatient_clients
duration: 7s
cluster: {nodes: 1, partitions: 16}
disk: {bandwidth: 100KiB}
clients:
  - {count: 6, rate: 300, start: 1s, timeout: 1s, keys: 100000, value_size: 1000, values: random,
     mix: {set: 1}}
expect:
  availability: measured
  figures: [{figure: writes, at_least: 450}]
