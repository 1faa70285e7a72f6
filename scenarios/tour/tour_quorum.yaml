# Chapter 3 of the tour. The link from n1 to n3 is slow, so a read at n3 overtakes the write.
name: tour_quorum
proves: with R + W > N, a read meets a replica that has the last write
duration: 3s
cluster:
  nodes: 3
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
network: {link: {latency: 1ms}}
clients: [{count: 2, keys: 1, key_prefix: cart}]
operations:
  - {at: 1s, client: client1, node: n1, set: cart0}
  - {at: 2s, client: client1, node: n1, set: cart0}
  - {at: 2010ms, client: client2, node: n3, get: cart0}
faults:
  - {at: 1500ms, for: 1s, kind: link, from: n1, to: n3, link: {latency: 40ms}}
expect: {stale_reads: checked}
