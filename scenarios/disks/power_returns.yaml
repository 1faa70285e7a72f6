# Proves that a node which is back before the others after a loss of power lets its clients wait for
# them, instead of telling them that too few replicas can be reached. All are back within half of
# request_timeout, which no client finds long.
name: power_returns
proves: after a loss of power the first node lets its clients wait for the others
duration: 8s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
clients:
  - {name: before, count: 5, rate: 200, start: 100ms, stop: 2900ms, mix: {set: 1}}
  - {name: early, count: 10, rate: 200, start: 3300ms, nodes: "pick:1", mix: {get: 1, set: 2, read: 1, put: 1}}
faults:
  - {at: 3s, for: 100ms..200ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 3s, for: 300ms..800ms, kind: crash, how: power, nodes: "pick:2"}
  - {at: 3s, for: 300ms..800ms, kind: crash, how: power, nodes: "pick:3"}
  - {at: 3s, for: 300ms..800ms, kind: crash, how: power, nodes: "pick:4"}
  - {at: 3s, for: 300ms..800ms, kind: crash, how: power, nodes: "pick:5"}
expect:
  figures:
    - {figure: operations, clients: early, at_least: 500}
    - {figure: writes_refused, clients: early, at_most: 0}
    - {figure: writes_in_doubt, clients: early, at_most: 0}
    - {figure: reads_failed, clients: early, at_most: 0}
