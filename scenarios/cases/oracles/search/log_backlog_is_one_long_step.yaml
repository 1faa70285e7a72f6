# Megabytes wait for a slow disk, and are then written at once. Their processor time belongs to the
# steps that have appended them.
# proof: harness/run/watch/run_work.c
# - store->log->bytes_written + log_writer_backlog(store->log)
# + store->log->bytes_written
name: log_backlog_is_one_long_step
seed_offset: 149
duration: 1s
cluster: {partitions: 64, nodes: 1, keyspace: {dw: 0}}
disk: {write_latency: 100ms}
clients:
  - {count: 8, rate: 500, start: 500ms, stop: 750ms, value_size: 60KiB, mix: {set: 1}}
expect: {longest_step: 5ms}
