# n1 dies for good when it has heard that it leaves. The move waits, until the administrator repeats
# the removal.
name: leaver_dies_on_its_way
proves: a node that dies while it leaves holds the move until a repeated removal gives it up
duration: 11s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
clients:
  - {nodes: n2 n3 n4, rate: 30, keys: 100, mix: {set: 1, get: 1}}
faults:
  - {at: 2s, kind: leave, nodes: n1}
  - {at: 2s, kind: crash, nodes: n1, when: {mark: streaming_begun, delay: 100ms}}
expect:
  marks: [leaver_not_spared, leaver_passed_over]
  figures:
    - {figure: move_milliseconds_max, at_least: 5000}
