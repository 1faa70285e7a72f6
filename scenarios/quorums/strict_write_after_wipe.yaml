# A write with a fast clock lies on n1 and n2. n2 loses its disk, and a second write asks n2 and n3.
name: strict_write_after_wipe
proves: an emptied replica does not let a strict write lose to an earlier one
duration: 8s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  store: {sync: always}
clients:
  - {name: first, nodes: n1, keys: 1}
  - {name: second, nodes: n3, keys: 1}
operations:
  - {at: 1500ms, client: first1, set: k0, reply: ok}
  - {at: 5s, client: second1, set: k0}
faults:
  - {at: 1s, for: 1500ms, kind: crash, nodes: n3}
  - {at: 1200ms, kind: clock_step, nodes: n1, by: 9s}
  - {at: 2s, for: 5s, kind: crash, nodes: n1}
  - {at: 2s, for: 500ms, kind: disk_wipe, nodes: n2}
# `quorums` would notice a wrong query at once. This is about the order of the two writes.
expect: {quorums: off}
