# A write is on n3, and on n4 as a hint for n2. n3 loses its disk and refills from n2 while n4 is
# down, and n2 restarts. The late hint must reach n3 too, or the write is lost with n2's disk.
# proof: engine/node/repair/hints/handoff_replica.c
# - slot->heirs_are_needed |= answer.is_for_all;
# + slot->heirs_are_needed |= false;
name: hint_comes_after_a_refill
duration: 12s
cluster:
  nodes: 4
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
  anti_entropy_interval: 600s
clients: [{name: a, count: 1, keys: 1}]
operations:
  - {at: 2s, client: a1, node: n3, set: k0}
faults:
  - {at: 1s, kind: crash, nodes: n2, for: 3s, how: kill}
  - {at: 3s, kind: crash, nodes: n4, for: 6s, how: kill}
  - {at: 4500ms, kind: disk_wipe, nodes: n3, for: 100ms}
  - {at: 7s, kind: crash, nodes: n2, for: 100ms, how: kill}
  - {at: 9300ms, kind: disk_wipe, nodes: n2, for: 100ms}
expect: {margins: checked, activity: off, marks: [hint_came_after_refill]}
