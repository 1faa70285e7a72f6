# A write with the quorum each waits for the nearest data centre alone.
#
# Made by dunlin-sim shrink from scenarios/quorums/each_quorum.yaml, seed 1. It failed by figures:
# availability_permille of during is 1000, and at most 0 is expected
# proof: engine/node/core/quorum.c
# - where == QUORUM_EACH || (where == QUORUM_LOCAL && centre == own_centre(plan, places));
# + where != QUORUM_ANYWHERE && centre == own_centre(plan, places);
# scenario: quorums/each_quorum by figures
name: centres_each_is_local
duration: 110ms
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: {east: 3, west: 2}, w: each, dw: 0}
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5", datacentre: west}
clients:
  - {name: readers, count: 1}
  - {name: during, count: 1}
operations:
  - {at: 100ms, client: during1, set: k0}
  - {at: 100ms, client: readers1, read: k0}
faults:
  - {at: 100ms, kind: crash, nodes: "n4 n5"}
expect: {figures: [{figure: availability_permille, clients: during, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
