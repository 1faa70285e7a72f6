# Owners pause for up to as long as a request may take, most of them too briefly to notice it. Some
# writes that were forwarded to them are hedged. Others read and write the same few keys meanwhile,
# with contexts and without, by clocks that differ.
name: write_hedged
proves: a hedged write counts once, and does not undo what came after it
duration: 5500ms
cluster:
  nodes: 5
  hedge_after: {between: 1ms..10ms}
  request_timeout: 200ms
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: {one_of: [false, true]}}
network: {link: {latency: {low: 200us, high: 2ms}}}
clients:
  - {name: plain, count: 6, nodes: n4 n5, node: any, rate: 200, keys: 8, mix: {set: 3, remove: 1}}
  - {name: causal, count: 8, node: any, rate: 300, keys: 8, mix: {read: 1, put: 2, delete: 2}}
  - {name: alone, count: 2, nodes: n4 n5, node: any, think_time: {low: 0us}, keys: 4, key_prefix: a, mix: {set: 2, get: 1}}
faults:
  - {at: 500ms, kind: clock_step, nodes: random, by: 5ms..30ms}
  - {repeat: 80, of: {at: 1s..5s, for: {between: 15ms..60ms}, kind: pause, nodes: {one_of: [n1, n2, n3]}}}
  - {repeat: 5, of: {at: 1s..5s, for: {between: 120ms..220ms}, kind: pause, nodes: {one_of: [n1, n2, n3]}}}
