# Two of three owners acknowledge writes while the third is cut off. Then the two leave, one after
# the other, and nobody takes their place. Each change alone leaves a copy of every write.
name: leavers_in_a_row
proves: changes in a row do not take the copies of a write one by one
duration: 8s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 600s
  limits: {hints: 1KiB}
clients:
  - {name: near, nodes: n1 n2, rate: 100, start: 1s, stop: 2s, keys: 100, mix: {set: 3, remove: 1}}
faults:
  - {at: 500ms, for: 2s, kind: partition, groups: [n3, rest]}
  - {at: 3s, kind: leave, nodes: n1}
  - {at: 5s..6s, kind: leave, nodes: n2}
