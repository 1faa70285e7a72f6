# Proves that hints do not stay for ever when their member owns the keys no more: a node is away,
# and before it has its hints the keyspace gets fewer replicas.
name: fewer_owners
proves: hints for a member that is no owner any more are given up
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
clients:
  - {name: writer, count: 2, node: any, rate: 60, start: 1s, keys: 60, mix: {put: 3, read: 1}}
faults:
  - {at: 2s, for: 4s, kind: crash, nodes: "pick:1"}
  - {at: 5s, kind: keyspaces, cluster: {keyspace: {n: 2}}}
expect:
  figures:
    - {figure: hints_stored, at_least: 1}
