# A read does not find a key that is not in the tree of the memtable.
#
# Made by dunlin-sim shrink from scenarios/repair/full_leaves_refilled.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n2 and n1 have
# different trees over partition 0; their owners differ on k443, k610, k923
# proof: engine/store/memtable/memtable.c
# - if (!table->has_followers)
# + if (table->count > 0)
name: follower_not_found
duration: 2500ms
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 1, dw: 1}
  handoff_interval: 0
  read_repair: false
network: {link: {bandwidth: 150KiB, latency: {low: 300us}}}
clients:
  - {name: filler, count: 2, keys: 1500}
  - {name: writer, count: 1, keys: 1500}
operations:
  - {at: 10ms, client: filler1, set: k923}
  - {at: 10ms, client: filler1, set: k610}
  - {at: 20ms, client: filler1, set: k443}
  - {at: 20ms, client: filler1, set: k1336}
  - {at: 30ms, client: writer1, put: k923, size: 2048}
faults:
  - {at: 30ms, kind: disk_wipe, nodes: n2, for: 2470ms}
expect: {activity: off}
disk:
  write_latency: {low: 50us}
  unsynced: lost
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
