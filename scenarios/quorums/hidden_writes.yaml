# Proves that a client removes no write that it was not shown. n1 is far from the others and its
# clock is late, so a SET that it takes in often comes after others that it has not heard of. Such a
# SET is hidden until it is repeated with a later timestamp. Clients that read on n1
# meanwhile, and write with that context, have not seen it.
name: hidden_writes
proves: a context covers no write that waits for its later timestamp
duration: 6s
cluster:
  forms_first: false
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  node_settings: [{nodes: n1, clock: {offset: -9s}}]
clients:
  - {name: here, count: 4, nodes: n1, start: 1s, think_time: {low: 1ms, high: 10ms}, keys: 10, mix: {set: 1}}
  - {name: reader, count: 4, nodes: n1, start: 1s, think_time: {low: 1ms, high: 10ms}, keys: 10, mix: {put: 1}}
  - {name: there, count: 4, nodes: n2 n3, start: 1s, think_time: {low: 1ms, high: 30ms}, keys: 10, mix: {set: 1}}
  - {name: looker, count: 8, start: 1s, think_time: {low: 1ms, high: 3ms}, keys: 10, mix: {read: 1}}
faults:
  - {at: 0s, for: 6s, kind: link, from: n1, to: all, link: {latency: {low: 5ms, high: 30ms}}}
