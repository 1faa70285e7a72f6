# A node that leaves may keep the second copy of a write for a member that is down. Here n3, cut off
# from n1, holds up the move, so that n4 still takes in such hints for n5 after it was asked to
# leave. When all next owners hold their partitions, n4 must wait for n5 all the same: the disk with
# the first copies is lost before n5 is back.
name: leaver_keeps_hints
proves: a member that leaves delivers what it keeps for one that is down before it goes
duration: 14s
converge_within: 60s
cluster:
  nodes: 5
  partitions: 256
  keyspace: {n: 2, r: 1, w: 1}
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: always}
clients:
  - {count: 8, nodes: "n1 n2", node: any, rate: 1500, start: 4500ms, stop: 4950ms, keys: 2000, distribution: sequential, context: none, request: {w: 2}, mix: {put: 1}}
faults:
  - {at: 2s, for: 3s, kind: partition, groups: [n3, n1]}
  - {at: 2500ms, kind: leave, nodes: n4}
  - {at: 4s, for: 7s, kind: crash, nodes: n5}
  - {at: 9s, for: 500ms, kind: disk_wipe, nodes: n1}
expect:
  marks: [hint_stored_on_leaver]
  figures:
    - {figure: hints_stored, at_least: 1}
