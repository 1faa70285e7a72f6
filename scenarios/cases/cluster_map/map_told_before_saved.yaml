# A member that leaves hears of a map that its teller has not saved yet.
#
# Made by dunlin-sim shrink from scenarios/topology/last_word_of_a_leaver.yaml, seed 21. It failed
# by convergence: the cluster did not converge within 120.000 s after the last fault: n2 owns
# partition 0 and is down
# proof: engine/cluster/agreement/agreement.c
# - return agreement->map != NULL && cluster_map_find(agreement->map, target) == MAP_MEMBER_NONE;
# + return agreement->map == NULL && target == 0;
# scenario: topology/last_word_of_a_leaver
name: map_told_before_saved
duration: 3300400us
cluster: {nodes: 2, keyspace: {n: 1, dw: 0}, gossip_interval: 50ms}
network: {link: {latency: {low: 1ms}}}
disk:
  sync_latency: {low: 50ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
faults:
  - {at: 1500ms, kind: leave, nodes: n2}
  - {at: 3300ms, kind: crash, nodes: n1, how: power}
expect: {activity: measured}
reaches:
  - {figure: restarts, at_least: 1}
