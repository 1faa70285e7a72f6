# n3 starts without its volume, and takes a write of which it keeps the only copy. Then the volume
# is mounted over that copy, and n3 must report the loss.
# proof: engine/node/replica/loss/incomplete.c
# - has_all_votes ? ~by_consensus
# + has_all_votes ? 0 * by_consensus
name: returning_volume_replaces_the_only_copy
duration: 3s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 1}
  partitions: 16
  gossip_interval: 100ms
  reconnect_after: 20ms
clients:
  - {rate: 100, nodes: n1, start: 1200ms, stop: 1800ms, keys: 30, mix: {set: 1}}
faults:
  - {at: 1s, kind: disk_absent, nodes: n3, for: 1s}
expect: {activity: off, marks: [loss_reported]}
reaches:
  - {figure: writes_lost, at_least: 1}
