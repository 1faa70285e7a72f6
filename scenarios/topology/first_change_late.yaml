# Proves that a cluster can still change after each founder has lost its disk, one after the other,
# before anybody asked for a map. Each has begun a new life, and votes only when a map names it. A
# first map that named one of them alone would be the last one.
name: first_change_late
proves: a cluster whose founders have all lost their disks can still be changed
duration: 25s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  handoff_interval: 1s
clients:
  - {count: 2, rate: 20, keys: 20, retries: 2, mix: {set: 1, get: 1}}
faults:
  - {at: 2s, kind: disk_wipe, nodes: n1}
  - {at: 8s, kind: disk_wipe, nodes: n2}
  - {at: 14s, kind: disk_wipe, nodes: n3}
  - {at: 20s, kind: reweigh, nodes: n1}
