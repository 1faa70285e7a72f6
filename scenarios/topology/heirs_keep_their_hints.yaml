# n1 is down and leaves, and the others pass its hints on. The move cannot end, because n6 is down
# too. Meanwhile its weight changes again and again, which gives only some partitions other owners.
name: heirs_keep_their_hints
proves: a new map has hints passed on again only where it changes their heirs
duration: 14s
cluster:
  nodes: 8
  keyspace: {n: 3, r: 1, w: 1}
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {name: loader, nodes: n2, start: 2s, stop: 3s, rate: 1000, gaps: even, keys: 1000,
     distribution: sequential, mix: {set: 1}}
faults:
  - {at: 1s, kind: crash, nodes: n1}
  - {at: 4s, kind: crash, nodes: n6}
  - {at: 5s, kind: leave, nodes: n1}
  - {repeat: 24..24, of: {at: 6s..13s, kind: reweigh, nodes: n6}}
expect:
  repeated_work: checked
  marks: [hints_already_inherited]
