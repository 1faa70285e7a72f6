# The owner n3 has an exact clock. Only n1, which passes requests on, is behind. If n1 turned the
# lifetime into a deadline, its clients' leases would be over at once.
#
# The bug: The node that forwards a command turns its lifetime into a deadline.
# proof: engine/node/client/commands/command_call.c
# - return node_weaker_keyspace_of(session->node, key)->linearizable;
# + return node_weaker_keyspace_of(session->node, key)->linearizable && key.size == 0;
# scenario: linearizable/lease_by_the_owners_clock by linearizability
name: slow_clock_of_another_node_ends_a_lease
duration: 5s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  node_settings: [{nodes: n1, clock: {offset: -8s}}]
  partitions: 64
clients:
  - {name: app, count: 6, application: lock, release: delifeq, ttl: 5s, hold: 200ms, keys: 1,
     think_time: 100ms}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}]
