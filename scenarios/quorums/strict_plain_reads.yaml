# Proves that strict reads of plain writes have an order: whatever GET and DGET show of a key can be
# put into one line with its SETs and DELs. Each key has one writer, so no two writes meet. Nodes
# are far apart, so that many reads see a write on its way.
name: strict_plain_reads
proves: one order explains all that clients see of a key with one writer
duration: 8s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  request_timeout: 400ms
  read_repair: false
  store: {sync: always}
clients:
  - {name: writer_a, node: any, key_prefix: "a", keys: 3, think_time: {low: 3ms, high: 30ms}, start: 500ms, mix: {set: 4, remove: 1}}
  - {name: writer_b, node: any, key_prefix: "b", keys: 3, think_time: {low: 3ms, high: 30ms}, start: 500ms, mix: {set: 4, remove: 1}}
  - {name: reader_a, count: 6, node: any, key_prefix: "a", keys: 3, think_time: {low: 1ms, high: 4ms}, start: 500ms, mix: {get: 1, read: 1}}
  - {name: reader_b, count: 6, node: any, key_prefix: "b", keys: 3, think_time: {low: 1ms, high: 4ms}, start: 500ms, mix: {get: 1, read: 1}}
faults:
  - {at: 400ms, kind: link, from: all, to: all, link: {latency: {kind: exponential, mean: 8ms}}}
  - {at: 1s, for: 6s, kind: random, every: 200ms..800ms, lasting: 100ms..600ms, kinds: [pause, cut, partition]}
expect:
  figures:
    - {figure: keys_linearizable, at_least: 6}
