# Proves that a keyspace gets other promises while it is read and written: more copies, fewer
# copies, quorums that move from reads to writes and back. Meanwhile a node joins, and the network
# parts, nodes crash and lose their power, and clocks jump. Each read meets each write before it.
name: keyspace_changes
proves: n, r and w of keyspaces change under load and faults, and each read meets each write
duration: 18s
converge_within: 120s
cluster:
  nodes: 6
  founders: 5
  keyspace: {n: 3, r: 2, w: 2, strict: true, sloppy: false}
  keyspaces: [{name: log, prefix: "l:", n: 3, r: 2, w: 2, sloppy: false}]
  partitions: 8
  request_timeout: 1s
  anti_entropy_interval: 30s
  handoff_interval: 0
  store: {sync: always}
network: {link: {latency: {low: 200us, high: 5ms}}}
clients:
  - {count: 4, node: any, failover: true, retries: 2, rate: 80, start: 1s, keys: 40, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
  - {name: log, count: 2, node: any, failover: true, rate: 40, start: 1s, keys: 20, key_prefix: "l:", mix: {set: 1, get: 2, remove: 1}}
  - {name: later, count: 4, node: any, failover: true, rate: 40, start: 1s, keys: 2000, key_prefix: "l:", mix: {set: 1}, read_after: {low: 1s, high: 6s}}
faults:
  - {at: 2s, for: 14s, kind: random, every: 500ms..2s, kinds: [partition, crash, pause, cut, slow, flap, clock_step]}
  - {at: 2s..3s, kind: keyspaces, cluster: {keyspace: {n: 5, r: 3, w: 3}}}
  - {at: 4s..6s, kind: join, nodes: n6}
  - {at: 6s..8s, kind: keyspaces, cluster: {keyspace: {n: 2, r: 1, w: 2}, keyspaces: [{name: log, prefix: "l:", n: 3, r: 1, w: 3, sloppy: false}]}}
  - {at: 10s..12s, kind: keyspaces, cluster: {keyspace: {n: 4, r: 3, w: 3}, keyspaces: [{name: log, prefix: "l:", n: 4, r: 2, w: 3, sloppy: false}]}}
