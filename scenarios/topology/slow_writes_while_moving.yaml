# The owner that leaves is far from another one, so writes between them take longer than the joint
# phase would. They meet newer ones, and are repeated.
name: slow_writes_while_moving
proves: a slow write is answered although the owner that minted it has lost the key
duration: 12s
converge_within: 60s
cluster:
  nodes: 4
  partitions: 8
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  request_timeout: 10s
  gossip_interval: 50ms
  suspect_after: 5s
network: {link: {latency: {low: 200us, high: 5ms}}}
clients:
  - {count: 30, nodes: "n1..n3", node: any, failover: false, start: 1s, rate: 100, keys: 6, mix: {set: 1}}
faults:
  - {at: 1s, for: 11s, kind: link, from: n4, to: n3, link: {latency: {low: 300ms, high: 600ms}}}
  - {at: 2s..3s, kind: leave, nodes: n4}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
