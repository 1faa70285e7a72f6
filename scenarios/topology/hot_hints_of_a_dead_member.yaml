# Clients go on writing a few keys while the dead n3 is replaced. So whenever n1 passes its hints
# for n3 on, some of them have changed since it has read them.
name: hot_hints_of_a_dead_member
proves: a dead member is replaced although its hints are written all the time
duration: 9s
cluster:
  nodes: 4
  founders: 3
  partitions: 16
  gossip_interval: 100ms
  handoff_interval: 500ms
  suspect_after: 200ms
  dead_after: 500ms
  work_cost: {entry: 100us}
clients:
  - {count: 6, nodes: n1, start: 3s, think_time: 5ms, keys: 20, value_size: 4KiB, mix: {set: 1}}
faults:
  - {at: 1500ms, kind: crash, nodes: n3}
  - {at: 3s, kind: replace, from: n3, to: n4}
expect:
  marks: [hint_changed_in_flight]
  figures:
    - {figure: move_milliseconds_max, at_most: 5000} # while n3 is still dead
