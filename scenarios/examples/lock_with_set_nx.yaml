# Is SET NX a lock?
#
# Only while clocks are right and nodes agree on who is reachable: one replica decides each key, and
# ends a lease by its own clock. These workers let their leases run out, because a DEL can, rarely,
# also remove the next holder's lock. So use it to avoid double work, not where two holders do harm:
# lock_in_a_linearizable_keyspace.yaml is for that.
#
# To see it fail, change `for: 10s, kind: stop` to `kind: clock_step, by: 5s`.
name: lock_with_set_nx
proves: while one node is stopped, no lease has two holders
duration: 20s
cluster:
  nodes: 3
clients:
  - {name: worker, application: lock, ttl: 500ms, hold: 500ms, count: 5, think_time: 20ms..100ms,
     start: 1s, key_prefix: "lock:", keys: 5}
faults:
  - {at: 5s, for: 10s, kind: stop, nodes: n1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 100}]
