# While partitions move, a next replica refuses one of its hints. Its others are passed on to a
# present replica and back, which must not restart the refused pass before its pause is over.
# proof: engine/node/repair/hints/handoff_settle.c
# - && !handoff_at(node, owner)->pass.leaves_any
name: hint_circles_between_heirs
seed_offset: 19
duration: 17s
converge_within: 120s
cluster:
  checks_strict: false
  nodes: 7
  founders: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  keyspaces: [{name: strict, prefix: "s:", n: 3, r: 2, w: 2, strict: true, sloppy: false, dw: 0}]
  partitions: 16
  request_timeout: 1s
  store: {sync: interval, sync_interval: 200ms}
clients:
  - {count: 4, node: any, failover: true, retries: 2, rate: 80, start: 1s, keys: 60, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
  - {name: strict, count: 2, node: any, failover: true, rate: 40, start: 1s, keys: 10, key_prefix: "s:", mix: {set: 1, get: 2}}
faults:
  - {at: 1997ms, for: 14s, kind: random, every: 500ms..2s, kinds: [partition, crash, pause, cut, slow, flap, clock_step]}
  - {at: 2s..3s, kind: join, nodes: n7}
  - {at: 4s..6s, kind: join, nodes: n6}
  - {at: 7s..9s, kind: leave, nodes: n1}
  - {at: 10s..12s, kind: reweigh, nodes: "random:2"}
  - {at: 13s..15s, kind: leave, nodes: n3}
