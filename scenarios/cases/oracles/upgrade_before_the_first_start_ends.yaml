# A lone founder gets the new program before the old one has served. Its cluster is still new, and
# takes the newest version without a raise.
# proof: harness/run/watch/run_versions.c
# - version == 0 || has_just_founded
# + version == 0
name: upgrade_before_the_first_start_ends
duration: 30ms
converge_within: 33m
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms, log_segment: 64KiB}
  node_settings:
    - {nodes: n1, old_program: true}
  partitions: 1
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  sync_latency: {low: 40ms}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
faults:
  - {at: 10ms, kind: upgrade, nodes: n1, for: 10ms}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
