# Proves that a cluster outlives all its machines: three members become five, and then three others.
# In the end no founder is left, and every key is where the new members look for it.
name: every_member_replaced
proves: a cluster of three that grows to five and shrinks to three others keeps every write
duration: 20s
converge_within: 60s
cluster:
  nodes: 6
  founders: 3
  keyspace: {n: 3, r: 2, w: 2, strict: true, sloppy: false}
  partitions: 16
  request_timeout: 1s
clients:
  - {count: 4, node: any, failover: true, retries: 2, rate: 80, start: 1s, keys: 200, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
faults:
  - {at: 2s, kind: join, nodes: n4 n5}
  - {at: 7s, kind: join, nodes: n6}
  - {at: 11s, kind: leave, nodes: n1 n2}
  - {at: 15s, kind: leave, nodes: n3}
  - {at: 2s, for: 16s, kind: random, every: 1s..3s, kinds: [crash, pause, cut]}
