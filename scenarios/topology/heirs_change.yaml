# Others keep writes for n1, which is down and leaves. n2 is one of its heirs and gets some of them.
# The partitions do not change hands yet, because n5 is down. Weights change, and the hints are
# passed on anew where that changes their heirs. Then n2 leaves as well, and others are the heirs:
# they must get these writes.
name: heirs_change
proves: a write that is kept for a member that leaves reaches its heirs, also when these change
duration: 7s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 1}
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {count: 2, node: any, rate: 100, keys: 1000, mix: {set: 1}}
faults:
  - {at: 1s, for: 6s, kind: crash, nodes: n1}
  - {at: 2500ms, for: 5s, kind: crash, nodes: n5}
  - {at: 3s, kind: leave, nodes: n1}
  - {at: 4s, kind: reweigh, nodes: n5}
  - {at: 4500ms, kind: reweigh, nodes: n3}
  - {repeat: 10..10, of: {at: 4s..6500ms, kind: reweigh, nodes: random}}
  - {at: 5500ms, kind: leave, nodes: n2}
expect:
  marks: [hint_passed_to_heirs]
