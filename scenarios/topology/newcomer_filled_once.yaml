# Three owners have each of 1,830 keys, and the newcomer compares with all of them. It is to
# get three quarters of the keys, and 5 % more may move. The links are slow, so the old owners begin
# exchanges of their own meanwhile.
name: newcomer_filled_once
proves: a node that joins gets each of its keys once, however many owners have it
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
  - {count: 16, nodes: "n1..n3", preload: true, keys: 1830, value_size: 400}
faults:
  - {at: 1s, for: 8s, kind: link, from: all, to: all, link: {bandwidth: 100KiB}}
  - {at: 2s..3s, kind: join, nodes: n4}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1300, at_most: 1440}
