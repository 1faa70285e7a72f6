# Proves that no client notices when members join, leave and get other weights, however few copies
# there are and however many of them a request wants. Most requests go to nodes that own nothing of
# their key, and are under way while the map changes.
name: members_change_unnoticed
proves: no request fails because members join, leave or get other weights
duration: 12s
converge_within: 60s
cluster:
  nodes: 6
  founders: 4
  keyspace:
    <<: {one_of: [{n: 1}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 1}, {n: 3, r: 1, w: 3}, {n: 3, r: 3, w: 1}], weights: [4, 1, 1, 1, 1]}
    sloppy: false
    strict: {one_of: [true, false]}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: {one_of: [1, 8, 64]}
network: {link: {latency: {low: 200us, high: {between: 10ms..45ms}}}}
clients:
  - {count: 60, nodes: "n1..n3", node: any, failover: false, start: 1s, rate: 1200, keys: 20000, mix: {set: 2, get: 3, put: 1, read: 1, remove: 1}}
faults:
  - {at: 2s..3s, kind: reweigh, nodes: "n1 n2"}
  - {at: 3s..4s, kind: join, nodes: n5}
  - {at: 4s..6s, kind: leave, nodes: n4}
  - {at: 5s..7s, kind: reweigh, nodes: "n2 n3"}
  - {at: 6s..8s, kind: join, nodes: n6}
  - {at: 8s..10s, kind: reweigh, nodes: "random:2"}
  - {at: 8s..10s, kind: leave, nodes: n5}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
