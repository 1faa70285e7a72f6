# A newcomer that has not begun its life yet is to end the change that it waits for.
#
# Made by dunlin-sim shrink from scenarios/topology/late_newcomer.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 30.000 s after the last fault: partitions still
# move, by map 10 of n1
# proof: engine/node/shape/moves.c
# - if (member != MEMBER_NONE && !map_member_is_absent(&map->members[i]) &&
# - !map_member_leaves(&map->members[i]) && !is_dead(node, member))
# + if (member != MEMBER_NONE && !map_member_leaves(&map->members[i]) && !is_dead(node, member))
name: map_newcomer_holds_up
duration: 4190400us
converge_within: 30s
cluster: {nodes: 6, founders: 5, gossip_interval: 1s, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 4190ms, client: client1, set: k12}
faults:
  - {at: 100ms, kind: crash, nodes: n6}
  - {at: 100ms, kind: join, nodes: n6}
  - {at: 90ms, kind: reweigh, nodes: "n1 n2 n3"}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
