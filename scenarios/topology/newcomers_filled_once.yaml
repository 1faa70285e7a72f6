# Three nodes join three in one plan, so they fill side by side. Many partitions get two new owners.
# Each joining node is to get half of the 2,000 keys, and 5 % more may move.
name: newcomers_filled_once
proves: nodes that join together get each of their keys once
duration: 13s
converge_within: 60s
cluster:
  nodes: 6
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  gossip_interval: 100ms
  anti_entropy_interval: 2s
  auto_commit_after: 2s
clients:
  - {count: 1, nodes: n1, think_time: {low: 0us}, start: 200ms, stop: 3s, keys: 2000, distribution: sequential, value_size: 200, mix: {set: 1}}
faults:
  - {at: 3s, for: 10s, kind: link, from: all, to: all, link: {bandwidth: 100KiB}}
  - {at: 3s, kind: arrive, nodes: "n4..n6"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 2850, at_most: 3150}
