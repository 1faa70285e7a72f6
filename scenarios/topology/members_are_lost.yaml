# Machines are lost with their disks, one after the other, and given up: also while others take over
# from one that leaves. With r = 1 nothing but that lets the others go on.
name: members_are_lost
proves: a lost member is given up at any time, and nothing that two others had acknowledged is gone
duration: 20s
converge_within: 60s
cluster:
  nodes: 7
  partitions: 64
  keyspace: {n: 3, r: 1, w: 3}
clients:
  - {count: 4, node: any, rate: 200, keys: 500, mix: {set: 1, get: 1, put: 1}}
faults:
  - {at: 2s..4s, kind: leave, nodes: "pick:1"}
  - {at: 2s..4s, kind: lose, nodes: "pick:2"}
  - {at: 10s..12s, kind: reweigh, nodes: "pick:3"}
  - {at: 10s..12s, kind: lose, nodes: "pick:4"}
