# Proves that replicas agree however many siblings a key has: each of three sides of a partition
# fills the key up with values of clients that never merge, and together they have more than any of
# them would take.
name: crowded_key
proves: replicas agree, however many siblings the sides of a partition bring together
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 5, w: 1, sloppy: false}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
clients:
  - {name: left, count: 2, nodes: "n1", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
  - {name: middle, count: 2, nodes: "n2 n3", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
  - {name: right, count: 2, nodes: "n4 n5", rate: 60, start: 3s, keys: 1, context: none, mix: {put: 1}}
faults:
  - {at: 1s, for: 9s, kind: partition, groups: ["n1 left", "n2 n3 middle", "n4 n5 right"]}
expect:
  figures:
    - {figure: siblings_at_end_max, at_least: 129}
