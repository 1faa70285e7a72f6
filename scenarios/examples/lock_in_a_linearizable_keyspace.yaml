# When is SET NX a lock?
#
# In a linearizable keyspace. These workers release by DELIFEQ, while a link or a node is down.
# A clock that steps ahead would still end a lease early: docs/clients.md has the fencing token.
#
# To see it fail, change `linearizable: true` to `atomicity: best_effort`.
name: lock_in_a_linearizable_keyspace
proves: while a link is down or a node dies, no lease has two holders
duration: 30s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
network: {link: {latency: {low: 2ms, high: 6ms}}}
clients:
  - {name: worker, application: lock, ttl: 500ms, hold: 20ms, release: delifeq, count: 9,
     think_time: 10ms..50ms, start: 1s, key_prefix: "lock:", keys: 6}
faults:
  - {at: 2s, for: 15s, kind: partition, groups: [n1, n2]}
  - {at: 20s, for: 5s, kind: crash, how: power, nodes: n1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 100}]
