# Both owners lose their disks and refill each other with nothing. Then a hint brings a write back
# to one of them. The other gets it by anti-entropy, and `repair` must not demand it sooner.
name: hint_comes_after_the_refill
duration: 16s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
clients: [{name: c, count: 1}]
operations:
  - {at: 1500ms, client: c1, node: n1, set: k0}
faults:
  - {at: 1s, for: 1s, kind: crash, nodes: n3}
  - {at: 1900ms, for: 2s, kind: partition, groups: [n1, rest]}
  - {at: 1950ms, for: 100ms, kind: disk_wipe, nodes: "n2 n3"}
reaches:
  - {figure: hints_delivered, at_least: 1}
