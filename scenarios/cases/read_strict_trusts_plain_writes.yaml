# A strict read does not repair what a plain write has left, so the next one may not see it.
#
# Made by dunlin-sim shrink from scenarios/strict_plain_reads.yaml, seed 1. It failed by
# linearizability: b1 was absent in a read that ended at 1.342087 s: #1 was there by 1.339205 s,
# and no delete can stand between
name: read_strict_trusts_plain_writes
duration: 1341034693ns
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  request_timeout: 400ms
  read_repair: false
  store: {sync: always}
clients:
  - {name: writer_a, count: 1}
  - {name: writer_b, count: 1, key_prefix: b}
  - {name: reader_a, count: 6, key_prefix: a}
  - {name: reader_b, count: 6, key_prefix: b}
operations:
  - {at: 1292560697ns, client: reader_a2, node: n3, read: a1}
  - {at: 1300ms, client: writer_b1, node: n3, set: b1}
  - {at: 1330ms, client: reader_b1, node: n2, get: b1}
  - {at: 1340ms, client: reader_b1, node: n5, read: b1}
faults:
  - at: 400ms
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: "n1 n2 n3 n4 n5"
    link: {latency: {kind: exponential, mean: 8ms}}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
