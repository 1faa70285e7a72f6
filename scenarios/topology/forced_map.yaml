# Most voters lose their disks at once, perhaps while partitions move. No map can be agreed on after
# that, until an administrator forces one. Then the changes go on, and end.
name: forced_map
proves: a forced map frees a cluster whose voters have lost their disks, in each phase of a move
duration: 5s
cluster:
  nodes: {between: 4..5}
  founders: 3
  keyspace: {n: 3, r: 2, w: 3, sloppy: false}
  partitions: 16
  gossip_interval: 100ms
clients:
  - {count: 2, rate: 60, start: 300ms, keys: 200, mix: {set: 2, get: 1}}
faults:
  - {at: 500ms, kind: reweigh, nodes: random}
  - {at: 1s..2500ms, kind: {one_of: [join, reweigh, leave]}, nodes: random}
  - {at: 1500ms..3500ms, for: 50ms..1s, kind: disk_wipe, nodes: n1 n2}
  - {at: 2s..4s, kind: {one_of: [join, reweigh, leave]}, nodes: random}
expect: {activity: measured, availability: measured}
