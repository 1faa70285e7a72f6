# Is SET NX a lock?
#
# Only while clocks are right and nodes agree on who is reachable. One replica decides each key, and
# ends a lease by its own clock. So use it to avoid double work, but not where two holders do harm.
#
# To see it fail, change `for: 10s, kind: stop` to `kind: clock_step, by: 5s`.
name: lock_with_set_nx
proves: while one node is stopped, no lock has two holders
duration: 20s
cluster:
  nodes: 3
clients:
  - {name: worker, application: lock, ttl: 2s, hold: 200ms, count: 5, think_time: 20ms..100ms,
     start: 1s, key_prefix: "lock:", keys: 5}
faults:
  - {at: 5s, for: 10s, kind: stop, nodes: n1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 100}]
