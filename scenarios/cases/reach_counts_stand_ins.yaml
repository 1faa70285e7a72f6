# A node believes that it can answer for every key when stand-ins make up for dead owners.
#
# Made by dunlin-sim shrink from scenarios/disks/power_returns.yaml, seed 1. It failed by figures:
# reads_failed of the run is 1, and at most 0 is expected
name: reach_counts_stand_ins
duration: 71ms
converge_within: 60s
cluster: {nodes: 4}
clients:
  - {name: early, count: 1}
operations:
  - {at: 60ms, client: early1, set: k11}
  - {at: 70ms, client: early1, read: k29}
faults:
  - {at: 10ms, kind: crash, nodes: n4}
expect: {figures: [{figure: reads_failed, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
