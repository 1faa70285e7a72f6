# Proves that an acknowledgement stands for no more copies than there are machines, whatever quorums
# ask for. What a single disk held is gone with it, and the oracles excuse that. The node goes on
# with the empty disk.
name: lone_disk_lost
proves: an acknowledgement stands for no more copies than there are machines
duration: 8s
cluster:
  nodes: 1
  keyspace: {r: 2, w: 2, dw: 2}
clients:
  - {count: 2, rate: 60, keys: 40, mix: {set: 1, put: 2, read: 1, remove: 1}}
faults:
  - {at: 3s..5s, kind: disk_wipe, nodes: n1}
