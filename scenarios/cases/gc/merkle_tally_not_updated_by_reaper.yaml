# What the reaper removes stays in the sums of the trees.
#
# Made by dunlin-sim shrink from scenarios/family/trees_differ_by_expiry.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n1 and n2 have
# different trees over partition 17
# proof: engine/node/replica/gc/reaper.c
# - batch->tally.digest = digest ^ rest_digest;
# + batch->tally.digest = 0 * (digest ^ rest_digest);
# scenario: family/trees_differ_by_expiry by convergence
name: merkle_tally_not_updated_by_reaper
duration: 3201ms
cluster: {nodes: 2, request_timeout: 200ms, anti_entropy_interval: 300ms, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 100ms, client: writer1, delete: k3}
faults:
  - {at: 3200ms, kind: disk_wipe, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
