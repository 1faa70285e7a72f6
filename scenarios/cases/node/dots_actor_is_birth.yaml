# A node names its actor after the second of its birth alone.
#
# Made by dunlin-sim shrink from scenarios/family/node_id_collision.yaml, seed 3. It failed by
# lost_concurrency: write #1 to k0 (acknowledged at 0.013750 s) is gone, and #3, whose writer had
# not seen it, is there alone
# proof: engine/node/node_start_life.c
# - node->identity.actor = actor_new((struct wall_time){node->identity.incarnation}, random);
# + node->identity.actor = actor_new((struct wall_time){node->identity.incarnation}, random & 0);
# scenario: family/node_id_collision by lost_concurrency replica_monotone
name: dots_actor_is_birth
duration: 20ms
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 2}
operations:
  - {at: 10ms, client: writer2, put: k0}
  - {at: 10ms, client: writer1, put: k0}
  - {at: 10ms, client: writer1, put: k0}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
