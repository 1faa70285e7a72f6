# Proves that the members of a cluster change while it serves, whatever else happens: two join, two
# leave, weights change, and meanwhile the network parts, nodes crash and pause, and clocks jump.
# Old and new owners take every write until the new ones hold their partitions.
name: members_come_and_go
proves: members join, leave and get other weights under load and faults, and nothing is lost
duration: 16s
converge_within: 120s
cluster:
  nodes: 7
  founders: 5
  keyspace: {n: 3, r: 2, w: 2}
  keyspaces: [{name: strict, prefix: "s:", n: 3, r: 2, w: 2, strict: true, sloppy: false}]
  partitions: 16
  request_timeout: 1s
  store: {sync: interval, sync_interval: 200ms}
clients:
  - {count: 4, node: any, failover: true, retries: 2, rate: 80, start: 1s, keys: 60, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
  - {name: strict, count: 2, node: any, failover: true, rate: 40, start: 1s, keys: 10, key_prefix: "s:", mix: {set: 1, get: 2}}
faults:
  - {at: 2s, for: 14s, kind: random, every: 500ms..2s, kinds: [partition, crash, pause, cut, slow, flap, clock_step]}
  - {at: 2s..3s, kind: join, nodes: n7}
  - {at: 4s..6s, kind: join, nodes: n6}
  - {at: 7s..9s, kind: leave, nodes: n1}
  - {at: 10s..12s, kind: reweigh, nodes: "random:2"}
  - {at: 13s..15s, kind: leave, nodes: n3}
