# Proves that under every survivable mixture of faults that a seed draws, nothing acknowledged is
# lost, nothing deleted comes back, and the replicas agree in the end. Meanwhile members join, leave
# and get other weights, and two administrators do not know of each other.
name: random_faults
proves: no survivable mixture of faults breaks a promise
duration: 15s
converge_within: 90s
cluster:
  nodes: 7
  founders: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  request_timeout: 1s
  store: {sync: interval, sync_interval: 200ms, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
network:
  connection_timeout: 3s
clients:
  - {name: causal, count: 3, node: any, rate: 50, start: 1s, keys: 20, mix: {read: 3, put: 4, delete: 1, merge: 1}}
  - {name: plain, count: 1, node: any, rate: 10, start: 1s, keys: 10, key_prefix: "plain:", mix: {get: 1, set: 2, remove: 1}}
faults:
  - at: 2s
    for: 11s
    kind: random
    every: 500ms..2s
    lasting: 300ms..3s
    survivable: true
    kinds: [partition, cut, crash, stop, pause, slow, disk_wipe, clock_step, clock_freeze, flap, link, join, leave, reweigh]
