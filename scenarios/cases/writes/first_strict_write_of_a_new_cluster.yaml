# The first writes come before the replicas of a new cluster are in sync, so that none of them tells
# its timestamp yet. The writes must wait for that, through replicas and through other nodes.
# proof: engine/node/coordinator/write_query.c
# - !waits_for_first_sync(node, request)
# + true
name: first_strict_write_of_a_new_cluster
duration: 500ms
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  partitions: 16
  forms_first: false
network: {link: {latency: {low: 1ms}}}
clients: [{name: client, count: 4}]
operations:
  - {at: 1ms, client: client1, node: n1, set: k0}
  - {at: 1ms, client: client2, node: n2, set: k0}
  - {at: 1ms, client: client3, node: n3, set: k0}
  - {at: 1ms, client: client4, node: n4, set: k0}
expect: {activity: off, figures: [{figure: writes, at_least: 4}]}
faults:
  - {at: 0s, for: 1us, kind: pause, nodes: client1} # so that clients do not wait for the cluster to form
