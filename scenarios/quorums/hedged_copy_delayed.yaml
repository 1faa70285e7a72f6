# The network holds some forwarded writes back for up to a second, on a link that stays open and to
# an owner that never pauses. They are hedged to another owner, and their clients write on. Each
# key has one writer, so nothing but such a late copy can bring an older value back.
name: hedged_copy_delayed
proves: a hedged SET is answered early, and a late copy passes no later write of its client
duration: 5s
cluster:
  nodes: 5
  hedge_after: 10ms
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: {one_of: [false, true]}}
  node_settings: [{nodes: n2, clock: {offset: {between: -2s..2s}}}]
clients:
  - {name: a, nodes: n4, failover: false, rate: 100, start: 500ms, key_prefix: a, keys: 8, mix: {set: 3, remove: 1, get: 2}}
  - {name: b, nodes: n5, failover: false, rate: 100, start: 500ms, key_prefix: b, keys: 8, mix: {set: 3, remove: 1, get: 2}}
  - {name: c, nodes: n4, failover: false, rate: 100, start: 500ms, key_prefix: c, keys: 8, mix: {set: 3, get: 2}}
faults:
  - {at: 1500ms, for: 500ms, kind: link, from: n4 n5, to: n1, link: {latency: {low: 300ms, high: 1s}}}
  - {at: 3500ms, for: 500ms, kind: link, from: n4 n5, to: n2, link: {latency: {low: 300ms, high: 1s}}}
expect:
  figures:
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: write_microseconds_p99, clients: c, at_most: 280000}
    - {figure: write_microseconds_p99, at_most: 1280000} # A DEL waits up to 1 s for its owner.
