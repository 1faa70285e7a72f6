# Proves that a node which can hear but not be heard (and then one which can be heard but not hear)
# neither loses what it acknowledged nor brings back what was deleted.
name: one_way_partition
proves: half-open links lose nothing
duration: 12s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
network:
  connection_timeout: 2s
clients:
  - {name: client, count: 3, node: any, rate: 40, in_flight: 2, start: 1s, keys: 20, timeout: 2s, mix: {read: 2, put: 3, delete: 1}}
faults:
  - {at: 2s..3s, for: 2s..4s, kind: partition, one_way: true, groups: ["pick:1", "rest"]}
  - {at: 7s..8s, for: 2s..3s, kind: partition, one_way: true, groups: ["pick:2 pick:3 pick:4", "pick:1"]}
