# Made by dunlin-sim shrink from scenarios/disks/corrupt_table_restart.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: k20: n2 holds
# the same, n3 holds something else, n1 holds the same
#
# The bug: The trees go on summing up what was lost, so that no exchange finds what is missing.
# proof: engine/node/repair/healing.c
# - if (spoils_trees(damage) && (meets || all))
# + if (spoils_trees(damage) && (meets || all) && node->now.nanoseconds == 0)
# scenario: disks/corrupt_table_restart by convergence lost_writes
name: quarantine_not_recounted
seed_offset: 7
duration: 2282ms
converge_within: 60s
cluster:
  nodes: 3
  # At version 8 the files have the bytes that the rot was drawn for.
  node_settings: [{nodes: all, old_program: true}]
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 16KiB}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k20, size: 25600}
faults:
  - {at: 2280ms, kind: bit_rot, nodes: n3, bits: 60}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
