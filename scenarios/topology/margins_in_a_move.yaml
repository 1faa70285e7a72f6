# A joining node dies while it streams, and then a founder. Writes need two of the old replicas and
# two of the next ones, and there is no fallback. So `health` must hold the second failure back, and
# `status` must admit what it has stopped.
name: margins_in_a_move
proves: the margins of health and status count a dead joining node
duration: 16s
cluster:
  nodes: 4
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - {count: 2, nodes: n1, rate: 20, keys: 50, mix: {set: 1, get: 1}}
faults:
  - {at: 1s, kind: join, nodes: n4}
  - {when: {mark: streaming_begun, node: n1}, for: 14s, kind: crash, nodes: n4}
  - {at: 7s, for: 8s, kind: crash, nodes: n2}
expect:
  margins: checked
  marks: [write_unavailable]
