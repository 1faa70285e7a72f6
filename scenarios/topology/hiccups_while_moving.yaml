# n2 pauses for 150 ms about twice a second. Each pause outlasts hedge_after, so other nodes take
# hints for it all the time, and at no moment are all of them delivered.
name: hiccups_while_moving
proves: a node that pauses again and again keeps no join or removal from ending
duration: 22s
converge_within: 60s
cluster:
  nodes: 6
  founders: 5
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 2s
clients:
  - {count: 4, nodes: "n1 n3 n4", node: any, rate: 100, start: 500ms, keys: 200, mix: {set: 1}}
faults:
  - {repeat: 45, of: {at: 1s..21800ms, for: 150ms, kind: pause, nodes: n2}}
  - {one_of: [{at: 3s, kind: join, nodes: n6}, {at: 3s, kind: leave, nodes: n5}]}
expect:
  figures:
    - {figure: hints_stored, at_least: 100}
    - {figure: move_milliseconds_max, at_most: 8000}
