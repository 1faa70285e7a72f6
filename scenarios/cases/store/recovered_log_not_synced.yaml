# A node that starts after a kill does not sync the log that it has found.
#
# Made by dunlin-sim shrink from scenarios/disks/kill_then_power.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: not every owner
# said what it holds
# proof: engine/store/recovery/recovery_save.c
# - if (unproven(store) == NULL)
# + if (unproven(store) == NULL || unproven(store)->end > 0)
name: recovered_log_not_synced
duration: 150ms
converge_within: 60s
cluster: {nodes: 1, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 70ms, client: client1, put: k0}
faults:
  - {at: 80ms, kind: crash, nodes: n1, for: 10ms}
  - {at: 145ms, kind: crash, nodes: n1, how: power}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
