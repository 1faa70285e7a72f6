# With w: 1, the replicas that stay must fetch what the leaving one has. Their disks have a limit,
# but plenty of space, so a session that only gives does not make them ready.
# proof: tests/planted/replica_with_space_only_gives.patch
name: replica_with_space_only_gives
duration: 6s
cluster:
  nodes: 4
  founders: 3
  partitions: 4
  keyspace: {n: 3, r: 3, w: 1, dw: 0}
  gossip_interval: 100ms
disk: {capacity: 4GiB, reports_free_space: true}
clients:
  - {count: 1, nodes: n2, rate: 20, stop: 2s, mix: {set: 1}}
faults:
  - {at: 2s, kind: replace, from: n1, to: n4}
expect: {marks: [move_ended]}
