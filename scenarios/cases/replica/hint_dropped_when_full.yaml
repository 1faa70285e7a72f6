# A hint that has no room is acknowledged and dropped.
#
# Made by dunlin-sim shrink from scenarios/repair/hint_counts_as_copy.yaml, seed 1. It failed by
# lost_writes: write #2 to k8 was acknowledged at 1.203469 s and is gone, and nothing superseded
# it
# proof: engine/node/replica/merge.c
# - merged = PEER_BUSY;
# + merge->changed = false;
name: hint_dropped_when_full
duration: 1206440us
converge_within: 60s
cluster:
  nodes: 4
  gossip_interval: 200ms
  suspect_after: 600ms
  limits: {hints: 4KiB}
  keyspace: {dw: 0}
  partitions: 64
clients:
  - {name: left, count: 1, context: last}
operations:
  - {at: 1200ms, client: left1, node: n2, put: k44}
  - {at: 1200ms, client: left1, node: n2, put: k8, size: 6400}
faults:
  - {at: 100ms, kind: partition, groups: ["n2 n4 left1", "n1 n3"]}
  - {at: 1206ms, kind: disk_wipe, nodes: n4}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
