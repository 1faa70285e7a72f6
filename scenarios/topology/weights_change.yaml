# Proves that partitions move between members while clients read and write: weights change again and
# again, under every fault that a cluster survives, disks that are lost among them.
name: weights_change
proves: partitions move to other owners under strict reads and writes and lose nothing
duration: 12s
converge_within: 90s
cluster:
  nodes: 6
  keyspace: {n: 3, r: 2, w: 2, strict: true, sloppy: false}
  partitions: 8
  store: {sync: interval, sync_interval: 200ms}
  request_timeout: 1s
network: {link: {latency: {low: 200us, high: 5ms}}}
clients:
  - {count: 4, node: any, failover: true, retries: 2, rate: 80, start: 1s, keys: 40, mix: {set: 2, get: 2, put: 1, read: 1, remove: 1}}
  - {name: reader, count: 2, node: any, rate: 40, start: 1s, keys: 10, key_prefix: "r:", mix: {set: 1, get: 2}}
faults:
  - {at: 1s, for: 11s, kind: random, every: 300ms..2s, kinds: [partition, crash, pause, cut, slow, flap, disk_wipe, clock_step]}
  - {at: 1500ms..3s, kind: reweigh, nodes: "random:2"}
  - {at: 4s..6s, kind: reweigh, nodes: random}
  - {at: 7s..9s, kind: reweigh, nodes: "random:2"}
