# The actor is the same in every life of a node.
#
# Made by dunlin-sim shrink from scenarios/disks/unclean_crash_dots.yaml, seed 1. It failed by
# replica_monotone: n1 held #1 of k0, and holds neither it nor what superseded it any more
# proof: engine/node/node_start_life.c
# - node->identity.actor = actor_new((struct wall_time){node->identity.incarnation}, random);
# + (void)random; node->identity.actor = node->member_ids[node->self];
# scenario: disks/unclean_crash_dots by lost_concurrency replica_monotone write_order
# scenario: family/actor_amnesia
name: dots_actor_is_member_id
duration: 4208ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 3, keys: 3, context: last}
  - {name: other, count: 1, keys: 3}
operations:
  - {at: 4180ms, client: writer3, node: n2, put: k0}
  - {at: 4200ms, client: writer1, node: n2, put: k0}
faults:
  - {at: 4190ms, kind: crash, nodes: n2, for: 10ms, how: power}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: restarts, at_least: 1}
