# Is SET NX a lock?
#
# Yes, on any key: a majority of the replicas agrees on each grant. These workers go on while a link
# or a node is down. A clock that steps ahead still ends a lease early, so where two holders do
# harm, add the fencing token of docs/recipes.md.
#
# To see it fail, change `for: 3s, kind: crash, how: power` to `kind: clock_step, by: 5s`.
name: lock_with_set_nx
proves: while a link is down or a node dies, no lease has two holders
duration: 20s
cluster:
  nodes: 3
network: {link: {latency: {low: 2ms, high: 6ms}}}
clients:
  - {name: worker, application: lock, ttl: 500ms, hold: 200ms, release: delifeq, count: 9,
     think_time: 10ms..50ms, start: 1s, key_prefix: "lock:", keys: 6}
faults:
  - {at: 2s, for: 8s, kind: partition, groups: [n1, n2]}
  - {at: 14s, for: 3s, kind: crash, how: power, nodes: n1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 100}]
