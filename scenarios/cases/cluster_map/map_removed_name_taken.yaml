# A member that was removed may join again under its old name.
#
# Made by dunlin-sim shrink from scenarios/family/ghost_of_a_removed_node.yaml, seed 1. It failed
# by removed_members: n2 was removed by map 3, and is a member again by map 7
# proof: engine/cluster/map/cluster_map_rules.c
# - if (fault == NULL && contains(contents->banned, contents->banned_count, member->id))
# + if (fault == NULL && contains(contents->banned, 0, member->id))
# scenario: family/ghost_of_a_removed_node
name: map_removed_name_taken
duration: 3383ms
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: deleter, count: 1}
operations:
  - {at: 3380ms, client: deleter1, delete: k3}
faults:
  - {at: 100ms, kind: leave, nodes: n2}
  - {at: 3380ms, kind: join, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 2}
