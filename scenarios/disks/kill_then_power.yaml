# Proves what is left when a machine loses its power after the node on it has ended. With one copy
# of each key, a node that was killed loses only what it acknowledged within the last interval that
# it ran. When it is started again, it syncs that too. A node that has stopped gracefully loses
# nothing.
name: kill_then_power
proves: a loss of power after a kill takes the last interval at most, and after a graceful stop nothing
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: interval, sync_interval: 200ms}
clients:
  - {name: client, count: 6, node: any, rate: 150, start: 1s, stop: 3500ms, keys: 120, context: last, mix: {read: 1, put: 4, delete: 1}}
  - {name: late, count: 2, node: any, rate: 50, start: 8s, keys: 120, context: fresh, mix: {read: 4, put: 1}}
faults:
  - {at: 3s, for: 3s, kind: crash, how: kill, nodes: n1}
  - {at: 3s, for: 500ms, kind: crash, how: kill, nodes: n2}
  - {at: 3s, for: 4s, kind: stop, nodes: n3}
  - {at: 5500ms..6050ms, for: 200ms, kind: crash, how: power, nodes: all}
