# Of a leaf that differs every key is sent.
#
# Made from scenarios/family/over_streaming.yaml.
# proof: engine/node/repair/anti_entropy_sums.c
# - exchange_begin_pushing(node, member);
# + exchange_begin_fetching_all(node, member);
# scenario: family/over_streaming by figures
name: merkle_leaf_sent_whole
duration: 8s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  handoff_interval: 0
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, count: 10, rate: 1500, start: 1s, stop: 3s, keys: 3000, mix: {set: 1}}
  - {name: late, nodes: n2, think_time: {low: 50ms}, start: 5s, stop: 6s, keys: 3000, request: {w: 1}, mix: {put: 1}}
faults:
  - {at: 4900ms, for: 1200ms, kind: crash, nodes: n1}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
    - {figure: tree_keys_synced, at_most: 60}
