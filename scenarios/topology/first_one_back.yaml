# Proves that the first node which is back after all were down refuses no client. It cannot serve
# them without its peers, which refuse connections for a moment longer, so it lets the clients wait.
# They have no other node to go to.
name: first_one_back
proves: a node whose peers start a little later serves all its clients, and refuses none
duration: 8s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  reconnect_after: 50ms
clients:
  - {name: before, count: 4, rate: 100, start: 500ms, stop: 2500ms, keys: 100, mix: {set: 1, get: 1}}
  - {name: early, count: 10, rate: 100, nodes: n1, start: 4100ms, keys: 100, mix: {get: 2, read: 1, set: 2, put: 1}}
faults:
  - {at: 3s, for: 1s, kind: crash, nodes: n1}
  - {at: 3s, for: 1200ms..1400ms, kind: crash, nodes: n2 n3 n4}
expect:
  figures:
    - {figure: reads_failed, clients: early, at_most: 0}
    - {figure: writes_refused, clients: early, at_most: 0}
    - {figure: writes_in_doubt, clients: early, at_most: 0}
    - {figure: writes, clients: early, at_least: 100}
