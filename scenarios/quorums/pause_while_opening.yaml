# Proves that a node which stands still before it takes clients knows the commands that lay in its
# sockets meanwhile for old ones. It had just started, and waited for a peer that did not answer.
name: pause_while_opening
proves: a node that stood still before it took clients writes nothing that they gave up long ago
duration: 20s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1}
clients:
  - {name: client, count: 8, node: sticky, failover: true, rate: 50, start: 1s, timeout: 200ms, keys: 20, mix: {get: 1, set: 3, remove: 1}}
faults:
  - {at: 3s, for: 7s, kind: pause, nodes: n3}
  - {at: 4s, for: 300ms, kind: crash, nodes: n2}
  - {at: 5s, for: 3s, kind: pause, nodes: n2}
  - {at: 12s, for: 7s, kind: pause, nodes: n3}
  - {at: 13s, for: 300ms, kind: crash, nodes: n2}
  - {at: 14s, for: 3s, kind: pause, nodes: n2}
