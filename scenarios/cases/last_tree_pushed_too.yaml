# Seed 143 of newcomer_filled_once. An old owner began an exchange when the newcomer had fetched
# most of its last tree, and pushed the rest as well: 1,442 keys moved, where 1,368 were needed.
name: last_tree_pushed_too
seed_offset: 142
duration: 9s
converge_within: 60s
cluster:
  nodes: 4
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 1, w: 3}
  gossip_interval: 100ms
  anti_entropy_interval: 2s
clients:
  - {count: 16, nodes: "n1..n3", rate: 8000, start: 200ms, stop: 900ms, keys: 2000, value_size: 400, mix: {set: 1}}
faults:
  - {at: 1s, for: 8s, kind: link, from: all, to: all, link: {bandwidth: 100KiB}}
  - {at: 2s..3s, kind: join, nodes: n4}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1300, at_most: 1440}
