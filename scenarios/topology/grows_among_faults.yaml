# Proves the same as grows_by_itself whatever else happens: nodes arrive while operators plan and
# commit changes of their own, and members and joiners crash, pause and lose their disks.
name: grows_among_faults
proves: plans of joins are committed only when due, beside operators and under faults
duration: 14s
converge_within: 120s
cluster:
  nodes: 7
  founders: 4
  keyspace: {n: 3, r: 2, w: 2}
  partitions: 8
  request_timeout: 1s
  auto_commit_after: 500ms
clients:
  - {count: 2, nodes: "n1 n2 n3", node: any, failover: true, retries: 2, rate: 20, start: 1s, keys: 30, mix: {set: 1, get: 1}}
faults:
  - {at: 1s, for: 12s, kind: random, every: 1s..3s, lasting: 200ms..4s, kinds: [partition, crash, pause, cut, disk_wipe, bit_rot, reweigh]}
  - {at: 1s..4s, kind: arrive, nodes: n5}
  - {at: 3s..9s, kind: arrive, nodes: n6}
  - {at: 3s..12s, kind: arrive, nodes: n7}
  - {at: 2s..9s, for: 500ms..3s, kind: plan_leave, nodes: n1}
