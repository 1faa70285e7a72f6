# Many clients write and read a few strict keys through all nodes. The clocks differ by more than a
# day, so no node follows another's. Links are slow and uneven, so that reads see writes on their
# way, while nodes fail, join and leave, and tombstones are collected.
name: strict_many_writers
proves: strict keys are linearizable with any number of writers, whatever the clocks say
duration: 5s
converge_within: 90s
cluster:
  nodes: 6
  founders: 5
  keyspace:
    sloppy: false
    strict: true
    <<: {one_of: [{n: 3, r: 2, w: 2}, {n: 3, r: 3, w: 2}, {n: 4, r: 2, w: 3}], weights: [4, 1, 1]}
  node_settings:
    - {nodes: n1 n3, clock: {offset: 30h}}
    - {nodes: n2 n4, clock: {offset: -30h}}
  partitions: 8
  gossip_interval: 100ms
  anti_entropy_interval: 400ms
  request_timeout: 400ms
  hedge_after: {between: 2ms..20ms}
  read_repair: false
  store: {sync: always}
network: {link: {latency: {kind: exponential, mean: 4ms}}}
clients:
  - {name: writer, count: 5, node: any, keys: 4, think_time: {low: 3ms, high: 60ms}, start: 500ms, mix: {set: 4, remove: 1}}
  - {name: reader, count: 6, node: any, keys: 4, think_time: {low: 1ms, high: 20ms}, start: 500ms, mix: {get: 1}}
faults:
  - {at: 1s..2s, kind: join, nodes: n6}
  - {at: 2s..4s, kind: leave, nodes: {one_of: [n1, n3]}}
  - {at: 1s, for: 3500ms, kind: random, every: 200ms..800ms, lasting: 50ms..500ms, kinds: [pause, cut, partition, crash]}
expect:
  figures:
    - {figure: keys_linearizable, at_least: 4}
