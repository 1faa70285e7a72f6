# Made by dunlin-sim shrink from scenarios/topology/two_new_keyspaces.yaml, seed 1. It failed by a
# check of the engine: free(): invalid next size (normal)
# proof: engine/cluster/map/cluster_map_draft.c
# - draft.keyspace_count, MAP_KEYSPACES_MAX + 1 + more
# + draft.keyspace_count, more
name: map_draft_lacks_room
duration: 12ms
cluster: {nodes: 1, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, get: k0}
faults:
  - at: 10ms
    kind: keyspaces
    cluster: {keyspaces: [{name: a, prefix: "a:", n: 2, dw: 0}, {name: b, prefix: "b:", n: 2,
                                                                 dw: 0}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
