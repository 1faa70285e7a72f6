# Under short lifetimes, dead bytes grow for a while within what the manual allows.
# proof: harness/run/watch/run_backlogs.c
# - + tolerated_dead_bytes(run)
# +
name: dead_bytes_come_in_waves
duration: 16s
cluster:
  nodes: 3
  keyspace: {sloppy: false, atomicity: best_effort, dw: 0}
  partitions: 64
  work_cost: {entry: 1us, kibibyte: 1us}
  flow_control: true
  request_timeout: 277ms
  gossip_interval: 70ms
  anti_entropy_interval: 235ms
  store: {sync: always, memtable: 64KiB, table: 8KiB, cache: 16KiB, log_segment: 64KiB}
disk: {queue_depth: 4, bandwidth: 11039297B}
clients:
  - {name: before, preload: true, count: 8, keys: 300, value_size: 16..1KiB, values: random}
  - name: steady
    count: 2
    start: 1s
    rate: 108
    keys: 300
    distribution: zipf
    value_size: 16..1KiB
    values: random
    ttl: 20ms..500ms
    mix: {set: 4, remove: 1, get: 1}
faults: []
expect: {longest_step: 2ms, backlogs: checked}
seed_offset: 537730
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
