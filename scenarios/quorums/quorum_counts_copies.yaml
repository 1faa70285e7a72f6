# Proves that W counts copies that are there: a node is cut off, takes more writes before it
# notices, which only it has, and loses its disk. What it had acknowledged must be on other nodes;
# all other writes it must have called in doubt.
name: quorum_counts_copies
proves: an acknowledgement stands for W copies
duration: 10s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}  # waiting for syncs would hide a wrong count
  gossip_interval: 2s
  suspect_after: 4s
  dead_after: 10s
  request_timeout: 300ms
  anti_entropy_interval: 1s
  handoff_interval: 500ms
network:
  connection_timeout: 10s
clients:
  - {name: copies, count: 3, nodes: "pick:1", rate: 40, start: 1s, stop: 6s, keys: 15, key_prefix: "copies:", context: last, mix: {put: 1}}
faults:
  - {at: 3s, for: 4s, kind: partition, groups: ["pick:1 copies", "rest"]}
  - {at: 4s..5s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
