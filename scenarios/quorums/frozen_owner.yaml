# One node of five freezes for longer than a request may take. The other nodes forward writes to it
# until they suspect it, but two owners of each key are well. Each client has keys of its own, so a
# write in doubt or out of order has no other cause.
name: frozen_owner
proves: writes through healthy nodes succeed, in order, while an owner is frozen
duration: 9s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
clients:
  - {name: a, count: 1, nodes: n1, failover: false, rate: 100, start: 500ms, key_prefix: a, keys: 30, mix: {set: 3, remove: 1, get: 1}}
  - {name: b, count: 1, nodes: n3, failover: false, rate: 100, start: 500ms, key_prefix: b, keys: 30, mix: {set: 3, remove: 1, get: 1}}
  - {name: c, count: 1, nodes: n4, failover: false, rate: 100, start: 500ms, key_prefix: c, keys: 30, mix: {set: 3, remove: 1, get: 1}}
faults:
  - {at: 3s..4s, for: 4s, kind: pause, nodes: n2}
expect:
  figures:
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: writes_refused, at_most: 0}
    - {figure: write_microseconds_p99, at_most: 100000}
