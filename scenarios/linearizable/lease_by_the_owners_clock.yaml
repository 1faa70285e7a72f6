# Requests come through all nodes, and one of them has a slow clock.
name: lease_by_the_owners_clock
proves: the owner of a linearizable key sets its deadline, whichever node gets the command
duration: 3s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, linearizable: true}
  node_settings:
    - {nodes: n2, clock: {offset: -2s}}
clients:
  - {count: 3, node: any, start: 1s, rate: 60, keys: 8, ttl: 500ms..1s, mix: {set: 1, get: 1}}
