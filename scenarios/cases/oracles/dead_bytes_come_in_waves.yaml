# The disk has little time for compactions, so dead bytes grow, within what the manual allows.
# proof: harness/run/watch/run_backlogs.c
# - + tolerated_dead_bytes(run)
# +
name: dead_bytes_come_in_waves
duration: 8s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  partitions: 4
  store: {memtable: 16KiB, log_segment: 16KiB}
disk: {read_latency: 225ms}
clients:
  - {name: steady, count: 1, think_time: 20ms, keys: 10, value_size: 8KiB, values: random,
     mix: {set: 1}}
expect: {backlogs: checked}
