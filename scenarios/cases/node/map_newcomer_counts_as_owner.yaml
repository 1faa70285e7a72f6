# In a cluster that is smaller than n, a newcomer that has nothing yet counts as an owner.
#
# Made by dunlin-sim shrink from scenarios/topology/newcomer_owns_nothing.yaml, seed 1. It failed by
# figures: reads_failed of the run is 1, and at most 0 is expected
# proof: engine/node/core/keyspaces.c
# - & key_places_first(node->ring.owners);
# + & key_places_first(node->ring.list_size);
name: map_newcomer_counts_as_owner
duration: 1114ms
cluster: {nodes: 2, founders: 1, keyspace: {n: 2, r: 2, w: 2, sloppy: false, dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1100ms, client: client1, set: k15}
  - {at: 1100ms, client: client1, set: k8}
  - {at: 1110ms, client: client1, get: k8}
faults:
  - {at: 100ms, kind: join, nodes: n2}
expect: {figures: [{figure: reads_failed, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
