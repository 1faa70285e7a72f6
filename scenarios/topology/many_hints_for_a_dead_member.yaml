# n3 dies, and the others keep hints for it. When n4 replaces it, they pass these on to the replicas
# that stay. That takes longer than the time between two dials of n3, each of which fails.
name: many_hints_for_a_dead_member
proves: a dead member is replaced although its hints take longer to pass on than a dial to fail
duration: 25s
converge_within: 30s
cluster:
  nodes: 4
  founders: 3
  partitions: 16
  suspect_after: 200ms
  dead_after: 500ms
  work_cost: {entry: 200us}
clients:
  - {name: loader, nodes: n1, start: 1s, stop: 4s, rate: 500, gaps: even, keys: 1500,
     distribution: sequential, mix: {set: 1}}
  - {name: reader, nodes: n1, start: 4s, rate: 2, keys: 1500, mix: {get: 1}}
faults:
  - {at: 900ms, kind: crash, nodes: n3}
  - {at: 4500ms, kind: replace, from: n3, to: n4}
expect:
  repeated_work: checked
  marks: [hint_passed_to_heirs]
  figures:
    - {figure: move_milliseconds_max, at_most: 20000} # while n3 is still dead
