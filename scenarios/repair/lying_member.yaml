# Proves that a member that knows the password can end no other node, whatever it sends. Members are
# trusted with data, so the oracles do not judge what its lies do to data. No client speaks to it.
name: lying_member
proves: nothing that a member says ends a node
duration: 12s
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  anti_entropy_interval: 500ms
  handoff_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: honest, count: 3, rate: 60, start: 1s, keys: 40, nodes: "n1 n2 n3", node: any, mix: {get: 2, put: 3, set: 2, delete: 1}}
faults:
  - {at: 2s, for: 9s, kind: lie, nodes: n4}
  - {at: 4s..6s, for: 500ms, kind: crash, nodes: "pick:1"}
expect:
  convergence: measured
  lost_writes: off
  phantom_values: off
  false_concurrency: off
  lost_concurrency: off
  resurrected_deletes: off
  replica_monotone: off
  regular_reads: off
  read_your_writes: off
  monotonic_reads: off
  monotonic_writes: off
  writes_follow_reads: off
  false_absence: off
  write_order: off
  agreement: off
  figures:
    - {figure: halts, at_most: 0}
