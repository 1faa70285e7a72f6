# Proves that strict reads with quorums of one data centre keep what they have shown. Links there
# are uneven, so many reads see a write on its way, on one replica of three: then a second one must
# hold it before the answer, or the next read asks the two that have yet to get it. A reader that
# speaks to no owner of the key gets no help from a copy there.
name: strict_local_reads
proves: what one strict read has shown, no later one in its data centre misses
duration: 8s
converge_within: 60s
cluster:
  nodes: 9
  keyspace: {n: {east: 3, west: 2}, r: local, w: local, sloppy: false, strict: true}
  gossip_interval: 200ms
  request_timeout: 400ms
  read_repair: false
  store: {sync: always}
  node_settings:
    - {nodes: "n1..n7", datacentre: east}
    - {nodes: "n8 n9", datacentre: west}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {name: writer, nodes: "n1..n7", node: any, keys: 3, think_time: {low: 3ms, high: 30ms}, start: 500ms, mix: {set: 1}}
  - {name: reader, count: 16, nodes: "n1..n7", node: any, keys: 3, think_time: {low: 1ms, high: 4ms}, start: 500ms, mix: {read: 1}}
faults:
  - {at: 400ms, kind: link, from: all, to: all, link: {latency: {kind: exponential, mean: 8ms}}}
  - {at: 1s, for: 6s, kind: random, every: 200ms..800ms, lasting: 100ms..600ms, kinds: [pause, cut, partition]}
expect:
  regular_reads: checked
  monotonic_reads: checked
