# Made by dunlin-sim shrink from scenarios/quorums/strict_local_reads.yaml, seed 3. It failed by
# regular_reads: a read of k1 that began at 0.708619 s gave nothing and missed write #1, which an
# earlier read had shown at 0.707734 s
name: centres_strict_read_early
duration: 730ms
converge_within: 60s
cluster:
  nodes: 9
  keyspace: {n: {east: 3, west: 2}, r: local, w: local, sloppy: false, strict: true}
  gossip_interval: 200ms
  request_timeout: 400ms
  read_repair: false
  store: {sync: always}
  node_settings:
    - {nodes: n1..n7, datacentre: east}
    - {nodes: "n8 n9", datacentre: west}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 690ms, client: writer1, node: n6, set: k1}
  - {at: 700ms, client: reader1, read: k1}
  - {at: 700ms, client: reader1, node: n4, read: k1}
faults:
  - at: 400ms
    kind: link
    from: "n1 n2 n3 n4 n5 n6 n7 n8 n9"
    to: "n1 n2 n3 n4 n5 n6 n7 n8 n9"
    link: {latency: {kind: exponential, mean: 8ms}}
expect: {regular_reads: checked, monotonic_reads: checked, read_your_writes: checked}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
seed_offset: 2
