# Of the keys that fill an empty leaf, only the last one is in its digest.
#
# Made by dunlin-sim shrink from scenarios/repair/full_leaves_refilled.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n2 and n1 have
# different trees over partition 0; the tree of n2 does not sum up what it has of k313, k819
# proof: engine/node/replica/empty_leaf.c
# - batch->tally.digest ^= object_digest(&decoded, key);
# + batch->tally.digest = object_digest(&decoded, key);
name: empty_leaf_counts_one
duration: 100200us
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 1, dw: 1}
  handoff_interval: 0
  read_repair: false
network: {link: {bandwidth: 150KiB, latency: {low: 300us}}}
clients:
  - {name: filler, count: 2, keys: 1500}
operations:
  - {at: 100ms, client: filler2, node: n1, set: k313}
  - {at: 100ms, client: filler1, set: k819}
faults:
  - {at: 100ms, kind: disk_wipe, nodes: n2, for: 100ms}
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
