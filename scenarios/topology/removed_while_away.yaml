# n4 is cut off while it is removed. It still takes itself for a member when the network is whole
# again, and none of the others lets it in.
name: removed_while_away
proves: members that were removed while they were away end when they are back
duration: 15s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2} # n4 alone answers no read, so it can be given up
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {count: 2, nodes: "n1 n2 n3", rate: 50, keys: 200, mix: {set: 1, read: 1}}
faults:
  - {at: 1s, for: 12s, kind: partition, groups: ["n1 n2 n3 clients", n4]}
  - {at: 4200ms, kind: leave, nodes: n4}
