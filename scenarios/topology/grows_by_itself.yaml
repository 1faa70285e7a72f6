# Proves that the cluster lets nodes in by itself, and only when it may. n4 joins at once. n5 waits
# for one member that is short of memory and one that is refilled. n6 dies while it waits, and n7
# comes while an operator plans to remove n1.
name: grows_by_itself
proves: the cluster commits plans of joins by itself, when the joiners answer and all are healthy
duration: 55s
converge_within: 30s
cluster:
  nodes: 7
  founders: 3
  keyspace: {n: 3, r: 2, w: 2}
  partitions: 8
  auto_commit_after: 4s
clients:
  - {count: 2, nodes: "n1 n2 n3", node: any, failover: true, retries: 2, rate: 10, start: 1s, keys: 30, mix: {set: 1, get: 1}}
faults:
  - {at: 500ms..1s, kind: arrive, nodes: n4}
  - {at: 9s, kind: arrive, nodes: n5}
  - {at: 9s, for: 8s, kind: short_memory, nodes: n2}
  - {at: 16500ms, for: 500ms, kind: disk_wipe, nodes: n3}
  - {at: 26s, kind: arrive, nodes: n6}
  - {at: 27500ms, for: 11s, kind: crash, nodes: n6}
  - {at: 28s, for: 7s, kind: short_memory, nodes: n3}
  - {at: 44s, kind: arrive, nodes: n7}
  - {at: 45s..46s, for: 8s, kind: plan_leave, nodes: n1}
expect:
  auto_commit: checked
  marks: [auto_commit_due, plan_waits_for_joiner, plan_waits_for_member]
