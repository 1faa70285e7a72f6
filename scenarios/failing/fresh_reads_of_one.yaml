# Fails by design, to show what a failure looks like. With R = W = 1 both sides of a partition keep
# answering, so Bob does not see what Alice wrote. With r: 2 and w: 2 his read waits instead.
name: fresh_reads_of_one
proves: R = W = 1 cannot promise fresh reads
duration: 2s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients:
  - {name: alice, nodes: n1}
  - {name: bob, nodes: n3}
operations:
  - {at: 1100ms, client: alice, set: k1}
  - {at: 1200ms, client: bob, read: k1}
faults:
  - {at: 1s, for: 500ms, kind: partition, groups: [n1 n2 alice, n3 bob]}
expect:
  stale_reads: checked
