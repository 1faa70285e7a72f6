# A node that leaves may keep the last copy of a write for a member that it does not reach. Here n3
# is away while n1 takes hints for it, n2 loses its disk, and n3 returns cut off from n1. That owns
# nothing, and must wait for n3 all the same.
name: leaver_keeps_hints
proves: a member that leaves delivers what it keeps for one that is out of reach before it goes
duration: 14s
converge_within: 60s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: always}
clients:
  - {count: 2, nodes: n2, rate: 100, start: 2s, stop: 2450ms, keys: 2000, distribution: sequential, context: none, mix: {put: 1}}
faults:
  - {at: 1s, for: 2500ms, kind: partition, groups: [n3, n2 n1]}
  - {at: 3s, for: 200ms, kind: disk_wipe, nodes: n2}
  - {at: 3s, for: 8s, kind: partition, groups: [n1, n3]}
  - {at: 4500ms, kind: leave, nodes: n1}
expect:
  figures:
    - {figure: hints_stored, at_least: 1}
