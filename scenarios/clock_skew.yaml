# Proves that causality does not depend on clocks: with clocks far apart, stepped, frozen and
# drifting, causal writes are neither lost nor falsely concurrent.
name: clock_skew
proves: broken clocks break no causality
duration: 12s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: -30s}}
    - {nodes: n2, clock: {offset: 45s, drift_per_million: 500}}
    - {nodes: n3, clock: {drift_per_million: -20000}}
clients:
  - {name: causal, count: 3, node: any, rate: 50, start: 1s, keys: 15, mix: {read: 2, put: 4, delete: 1}}
  - {name: plain, count: 1, node: any, rate: 10, start: 1s, keys: 10, key_prefix: "plain:", mix: {get: 1, set: 2}}
faults:
  - {at: 2s..5s, kind: clock_step, nodes: "random", by: -20s..20s}
  - {at: 4s..8s, kind: clock_step, nodes: "random", by: -5s..5s}
  - {at: 3s..6s, for: 3s, kind: clock_freeze, nodes: "random"}
  - {at: 5s..7s, for: 4s, kind: clock_drift, nodes: "random", drift_per_million: 100000}
  - {at: 6s, for: 1s, kind: crash, nodes: "random"}
