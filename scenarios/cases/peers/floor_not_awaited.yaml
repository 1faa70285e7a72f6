# n1 founds a cluster while the others are down. With w: 1 it could acknowledge a write alone, and
# must not before it knows its write floor.
#
# The bug: An empty node takes writes before it has met the other replicas.
# proof: engine/node/peers/gate.c
# - if (write_floor_is_awaited(node, place.list[i]))
# + if (write_floor_is_awaited(node, place.list[i]) && place.n == 1)
# scenario: itself by write_floor
name: floor_not_awaited
duration: 4s
cluster: {nodes: 3, forms_first: false, keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}}
clients: [{name: client, nodes: n1, keys: 1}]
operations:
  - {at: 3s, client: client1, set: k0, reply: error}
faults:
  - {at: 0s, kind: crash, nodes: n2 n3, how: kill}
expect: {activity: off, marks: [write_refused_for_floor]}
