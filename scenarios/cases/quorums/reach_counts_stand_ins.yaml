# A node believes that it can answer for every key when stand-ins make up for dead owners.
#
# Made by dunlin-sim shrink from scenarios/disks/power_returns.yaml, seed 2. It failed by figures:
# reads_failed of the run is 1, and at most 0 is expected
# proof: engine/node/coordinator/quorum/reach.c
# - quorum_can_read(quorum, owners, 0, NULL)
# + quorum_can_read(quorum, owners, route_fallbacks(node, quorum, (struct instant){0}, true), NULL)
name: reach_counts_stand_ins
duration: 16ms
converge_within: 60s
cluster: {partitions: 64, nodes: 4, store: {log_segment: 256KiB}, keyspace: {dw: 0}}
clients:
  - {name: early, count: 1}
operations:
  - {at: 14ms, client: early1, node: n3, read: k0}
faults:
  - {at: 12ms, kind: crash, nodes: n3, for: 2ms}
  - {at: 10ms, kind: crash, nodes: n4}
  - {at: 10ms, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: reads_failed, at_most: 0}
  activity: off
  marks: [peer_restart_voids_sessions, restarted, log_tail_rewritten]
disk:
  sync_latency: {low: 62us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: restarts, at_least: 3}
