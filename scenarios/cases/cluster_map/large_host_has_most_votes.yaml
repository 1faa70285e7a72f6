# A machine with four nodes joins three machines with one each, and is then lost. If all seven nodes
# voted on the map, the other three could not remove it.
# proof: engine/cluster/map/cluster_map.c
# - a_host_has_half(contents->members, voters, kept)
# + false
name: large_host_has_most_votes
proves: the topology can change without the machine that has most of the nodes
duration: 30s
cluster:
  nodes: 7
  founders: 3
  partitions: 16
  keyspace: {n: 3, w: 3, sloppy: false, dw: 0}
  node_settings:
    - {nodes: "n4..n7", host: large}
clients:
  - {count: 2, nodes: "n1..n3", start: 1s, rate: 10, keys: 50, mix: {set: 1, get: 1}}
  - {name: later, count: 1, nodes: n1, start: 28s, rate: 10, key_prefix: l, mix: {set: 1}}
faults:
  - {at: 1s, kind: join, nodes: "n4..n7"}
  - {at: 12s, kind: lose, nodes: "n4..n7"}
expect:
  figures:
    - {figure: availability_permille, clients: later, at_least: 1000}
  marks: [leaver_passed_over]
