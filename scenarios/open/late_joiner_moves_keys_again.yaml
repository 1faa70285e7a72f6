# fails by: figures
# Three joins are committed one by one. n6 enters the map only after n4 and n5 have begun
# to fill, and 8 % more keys move than the three nodes keep.
name: late_joiner_moves_keys_again
seed_offset: 76262
duration: 10s
converge_within: 60s
cluster:
  nodes: 6
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 100ms
  anti_entropy_interval: 2s
clients:
  - {count: 1, nodes: n1, think_time: {low: 0us}, start: 200ms, stop: 3s, keys: 2000,
     distribution: sequential, value_size: 200, mix: {set: 1}}
faults:
  - {at: 3s, for: 7s, kind: link, from: all, to: all, link: {bandwidth: 100KiB}}
  - {at: 3s, for: 2s, kind: partition, groups: ["n4..n6", "n1..n3"]}
  - {at: 3s, kind: join, nodes: "n4..n6"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 2850, at_most: 3150}
