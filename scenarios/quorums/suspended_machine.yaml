# A suspended machine's monotonic clock stands still, so none of its deadlines is missed. Its
# clients give up and write through other nodes. Their old commands are still in its sockets.
name: suspended_machine
proves: a node whose machine was suspended applies no write that its client gave up long ago
duration: 10s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 500ms
clients:
  - {name: client, count: 9, node: sticky, rate: 60, start: 1s, timeout: 600ms, keys: 20, mix: {get: 1, set: 3, remove: 1}}
faults:
  - {at: 2s, for: 1s..2s, kind: suspend, nodes: n1}
  - {at: 4500ms, for: 1s..2s, kind: suspend, nodes: n2}
  - {at: 7s, for: 1s..2s, kind: suspend, nodes: n3}
