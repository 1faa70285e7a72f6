# A node has deleted most keys of a tree, and its peer is short of memory and refuses the deletes.
# Each failed session was followed by one that fetched the whole tree again.
# proof: engine/node/repair/anti_entropy_sums.c
# - id_map_get(&exchange_at(node, member)->brought, tree) != NULL
# + false
name: tree_is_fetched_whole_again
seed_offset: 1
duration: 6s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  partitions: 1
  anti_entropy_interval: 200ms
clients:
  - {name: filler, count: 1, nodes: n2, rate: 400, stop: 1s, keys: 300, distribution: sequential,
     mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, rate: 400, start: 2s, stop: 3s, keys: 290,
     distribution: sequential, mix: {remove: 1}}
faults:
  - {at: 1500ms, kind: short_memory, nodes: n1, for: 4500ms}
expect: {activity: off}
