# Keys of a peer are stored without a merge in a leaf that is not empty.
#
# Made by dunlin-sim shrink from scenarios/repair/full_leaves_refilled.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n2 and n1 have
# different trees over partition 0; the tree of n2 does not sum up what it has of k503
# proof: engine/node/replica/empty_leaf.c
# - if ((digests != NULL && digests[place->leaf] != 0) || recount_is_due(node, place->partition) ||
# + if ((digests != NULL && digests[place->leaf] == 1) || recount_is_due(node, place->partition) ||
name: empty_leaf_overwrites
duration: 108ms
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 1, dw: 1}
  handoff_interval: 0
  read_repair: false
network: {link: {bandwidth: 150KiB, latency: {low: 300us}}}
clients:
  - {name: writer, count: 3, keys: 1500, context: none}
operations:
  - {at: 101ms, client: writer2, put: k503}
  - {at: 101ms, client: writer1, put: k774}
  - {at: 104ms, client: writer3, put: k215}
faults:
  - {at: 100ms, kind: disk_wipe, nodes: n2, for: 1ms}
expect: {figures: []}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
