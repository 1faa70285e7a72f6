# Proves that only the owners of a key can say that it is not there: three of five nodes are dead,
# and the stand-ins hold nothing. A read must show a key that exists, or fail.
name: absence_needs_owners
proves: a key that exists never reads as absent, however many of its owners are dead
duration: 20s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  store: {sync_interval: 100ms}
clients:
  - {name: writer, count: 4, rate: 120, start: 1s, stop: 4s, keys: 40, mix: {set: 1}}
  - {name: reader, count: 4, rate: 200, node: any, start: 8s, keys: 40, mix: {get: 1, read: 1}}
faults:
  - {at: 9s..10s, for: 8s, kind: crash, nodes: "pick:1 pick:2 pick:3"}
expect:
  sample_every: 10ms
  figures:
    - {figure: reads, clients: reader, at_least: 500}
