# Proves that a value which a plain DEL took away stays away, also when a DDEL with a context takes
# the place of that DEL: a replica that was down for both may still hold the value. Nothing is
# repaired but by the clients' own writes, so replicas miss much.
name: two_ways_to_delete
proves: what a plain delete removed does not come back when a write with a context follows it
duration: 12s
cluster:
  partitions: 64
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, sloppy: false}
  read_repair: false
  anti_entropy_interval: 0
clients:
  - {name: plain, count: 3, rate: 30, keys: 20, mix: {set: 2, remove: 2}}
  - {name: causal, count: 3, rate: 30, keys: 20, mix: {get: 1, read: 1, delete: 2}}
expect: {convergence: off}
faults:
  - {repeat: 12, of: {at: 1s..10s, for: 300ms, kind: crash, nodes: random}}
