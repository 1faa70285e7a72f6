# A member that leaves proposes the map without it, and may be the only one that knows.
#
# Made by dunlin-sim shrink from scenarios/topology/last_word_of_a_leaver.yaml, seed 26. It failed
# by convergence: the cluster did not converge within 120.000 s after the last fault: n2 owns
# partition 0 and is down
# proof: engine/node/shape/moves.c
# - !map_member_leaves(&map->members[i]) && !is_dead(node, member))
# + !is_dead(node, member))
name: map_leaver_proposes
duration: 3260200us
cluster: {nodes: 2, keyspace: {n: 1, dw: 0}, gossip_interval: 50ms}
disk:
  sync_latency: {low: 50ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 3300ms, client: client1, read: k1}
faults:
  - {at: 1500ms, kind: leave, nodes: n2}
  - {at: 3260ms, kind: crash, nodes: n1, how: power}
expect: {activity: measured}
reaches:
  - {figure: restarts, at_least: 1}
seed_offset: 25
