# A local quorum waits for every data centre.
#
# Made by dunlin-sim shrink from scenarios/quorums/local_quorums.yaml, seed 1. It failed by
# availability: nothing has been wrong for 30.200 s, and requests still fail through n1, a read:
# -UNAVAILABLE too few replicas can be reached: too few in data centre west
# proof: engine/node/core/quorum.c
# - where == QUORUM_EACH || (where == QUORUM_LOCAL && centre == own_centre(plan, places));
# + where == QUORUM_EACH || (where == QUORUM_LOCAL && centre < plan->centres.count);
# scenario: quorums/local_quorums by availability figures
name: centres_local_is_each
duration: 11ms
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: {east: 3, west: 2}, r: local, dw: 0}
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5", datacentre: west}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {name: east, count: 1}
operations:
  - {at: 10ms, client: east1, read: k8}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
