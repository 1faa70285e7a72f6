# A strict read with a local quorum is answered when one replica too few holds what it shows.
#
# Made by dunlin-sim shrink from scenarios/strict_local_reads.yaml, seed 3. It failed by
# regular_reads: a read of k1 that began at 0.711869 s gave nothing and missed write #1, which an
# earlier read had shown at 0.705570 s
name: centres_strict_read_early
duration: 965874641ns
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
  - {name: writer, count: 1, keys: 3}
  - {name: reader, count: 16, keys: 3}
operations:
  - {at: 569475904ns, client: reader8, node: n6, read: k1}
  - {at: 580023993ns, client: reader14, node: n3, read: k0}
  - {at: 632880080ns, client: reader14, node: n3, read: k1}
  - {at: 634970086ns, client: reader5, node: n3, read: k0}
  - {at: 652901320ns, client: reader5, node: n6, read: k1}
  - {at: 653161533ns, client: reader8, node: n6, read: k0}
  - {at: 682709212ns, client: reader5, node: n6, read: k0}
  - {at: 690435724ns, client: writer1, node: n6, set: k1, size: 100}
  - {at: 693408632ns, client: reader8, node: n6, read: k1}
  - {at: 699109027ns, client: reader3, node: n6, read: k1}
  - {at: 711487228ns, client: reader12, node: n4, read: k1}
faults:
  - at: 400ms
    kind: link
    from: "n1 n2 n3 n4 n5 n6 n7 n8 n9"
    to: "n1 n2 n3 n4 n5 n6 n7 n8 n9"
    link: {latency: {kind: exponential, mean: 8ms}}
expect: {regular_reads: checked, monotonic_reads: checked, read_your_writes: checked}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
seed_offset: 2
