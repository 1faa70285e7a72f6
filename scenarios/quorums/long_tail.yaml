# Many reads of few keys over a network on which some messages take very long, and a partition that
# leaves clients on both sides.
name: long_tail
proves: strict quorums and plain writes stand a network with a long tail and a partition
duration: 20s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  anti_entropy_interval: 2s
network:
  link: {latency: {kind: exponential, low: 300us, mean: 3ms, high: 150ms}}
clients:
  - {name: writer, count: 4, node: any, nodes: "n1 n2 n3", failover: false, rate: 60, start: 2s, keys: 6, mix: {set: 1}}
  - {name: reader, count: 6, node: any, nodes: "n1 n2 n3", failover: false, rate: 200, start: 2s, keys: 6, mix: {read: 1}}
  - {name: far, count: 2, node: any, nodes: "n4 n5", failover: false, rate: 40, start: 2s, keys: 6, mix: {read: 2, set: 1}}
faults:
  - {at: 6s, for: 10s, kind: partition, groups: ["n1 n2 n3 writer reader", "n4 n5 far"]}
