# While the connection between two nodes is reset, both act as the owner of a lock's key.
# proof: engine/node/coordinator/update_route.c
# - if (quorum_takes_ballot(&request->round.quorum))
# + if (request->round.quorum.keyspace->config.linearizable)
name: reset_link_grants_one_lock
duration: 2s
cluster: {nodes: 3, partitions: 4}
network: {link: {latency: {low: 200us, high: 1ms}}}
clients:
  - {count: 12, node: any, application: lock, keys: 4, ttl: 1s, hold: 5ms, think_time: 1ms..4ms,
     release: delifeq}
faults:
  - {at: 500ms, kind: cut, from: n1, to: n2}
  - {at: 1s, kind: cut, from: n2, to: n3}
  - {at: 1500ms, kind: cut, from: n3, to: n1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}, {figure: locks_granted, at_least: 100}]
