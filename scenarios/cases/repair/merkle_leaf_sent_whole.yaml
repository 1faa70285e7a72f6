# Of a leaf that differs every key is sent.
#
# Made by dunlin-sim shrink from scenarios/family/over_streaming.yaml, seed 1. It failed by figures:
# tree_keys_synced of the run is 2, and at most 1 is expected
# proof: tests/planted/merkle_leaf_sent_whole.patch
name: merkle_leaf_sent_whole
duration: 115230us
cluster: {nodes: 2, partitions: 1, keyspace: {r: 1, sloppy: false, dw: 0}}
clients:
  - {name: writer, count: 1, keys: 3000}
  - {name: late, count: 1, request: {w: 1}}
operations:
  - {at: 100ms, client: writer1, set: k635}
  - {at: 115ms, client: late1, put: k52}
faults:
  - {at: 110ms, kind: crash, nodes: n1}
expect: {figures: [{figure: tree_keys_synced, at_most: 1}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
