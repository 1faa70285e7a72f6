# Proves what sync: interval promises to a node that stands still: with one copy of each key, a loss
# of power takes what it acknowledged within the last interval that it ran, and nothing else.
name: pause_then_power
proves: time in which a process stands still counts towards no sync interval, and the rest is synced at once when it goes on
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: interval, sync_interval: 200ms}
clients:
  - {name: client, count: 6, node: any, rate: 150, start: 1s, stop: 8s, keys: 60, context: last, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 3s, for: 3s, kind: pause, nodes: all}
  - {at: 5s..8s, for: 200ms, kind: crash, how: power, nodes: all}
