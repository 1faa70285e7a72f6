# No other replica can make up for a write that was acknowledged before it was in the log. Most keys
# are written once, so that no later write hides the loss. With dw: 0, no sync does either.
name: lone_node_killed
proves: a single node keeps what it has acknowledged across kills and graceful stops
duration: 5s
cluster: {nodes: 1, keyspace: {n: 1, r: 1, w: 1, dw: 0}}
clients:
  - {count: 4, rate: 400, keys: 5000, distribution: fresh, mix: {get: 1, set: 4}}
faults:
  - {at: 1s, for: 100ms, kind: crash, nodes: n1}
  - {at: 2s, for: 100ms, kind: stop, nodes: n1}
  - {at: 3s, for: 100ms, kind: crash, nodes: n1}
  - {at: 4s, for: 100ms, kind: crash, nodes: n1}
expect:
  durability: checked
