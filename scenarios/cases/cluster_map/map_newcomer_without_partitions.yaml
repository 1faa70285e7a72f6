# A newcomer that gets no partition joins for ever.
#
# Made by dunlin-sim shrink from scenarios/drawn/random_faults.yaml, seed 8. It failed by
# convergence: the cluster did not converge within 90.000 s after the last fault: n6 still joins
# proof: engine/cluster/map/cluster_map_draft.c
# - if (member->standing == STANDING_JOINING && member->life != 0 && (ties[i] & AWAITS) == 0)
# + if (member->standing == STANDING_JOINING && member->life != 0 && ties[i] == OWNS)
name: map_newcomer_without_partitions
duration: 140ms
converge_within: 90s
cluster: {nodes: 6, founders: 5, keyspace: {dw: 0}}
clients:
  - {name: causal, count: 1}
operations:
  - {at: 100ms, client: causal1, read: k11}
faults:
  - {at: 10ms, kind: leave, nodes: n1}
  - {at: 100ms, kind: join, nodes: n6}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
