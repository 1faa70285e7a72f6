# Proves that writes reach enough of the former and of the next owners of a key while members of two
# data centres come, go and get other weights. Each node asks the owners in its own data centre
# first, so nodes do not go by one order. Nobody stands in for an owner, and few are there to spare.
name: moves_over_distance
proves: what was acknowledged is read while partitions move between data centres
duration: 16s
converge_within: 120s
cluster:
  nodes: 7
  founders: 5
  keyspace: {n: 3, r: 2, w: 2, strict: true, sloppy: false}
  partitions: 16
  request_timeout: 1s
  read_repair: false
  node_settings:
    - {nodes: "n1 n3 n5 n7", datacentre: east}
    - {nodes: "n2 n4 n6", datacentre: west}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {count: 4, node: any, failover: true, rate: 150, start: 1s, keys: 80, mix: {set: 1, get: 2}}
faults:
  - {at: 1s, kind: link, from: "n1 n3 n5 n7", to: "n2 n4 n6", link: {latency: {kind: uniform, low: 10ms, high: 30ms}}}
  - {at: 2s, for: 13s, kind: random, every: 300ms..900ms, lasting: 200ms..1s, kinds: [partition, cut, pause, crash]}
  - {at: 2s..3s, kind: join, nodes: n7}
  - {at: 4s..6s, kind: join, nodes: n6}
  - {at: 7s..9s, kind: leave, nodes: n1}
  - {at: 10s..12s, kind: reweigh, nodes: "random:2"}
