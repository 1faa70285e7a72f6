# All nodes restart without their volumes. They serve nothing, and go on when the volumes return.
#
# The bug: Empty nodes that have all met found a cluster, although none has the founding mark.
# proof: engine/node/peers/gate.c
# - (node->identity.is_marked && write_floor_has_heard_all(node) &&
# + (write_floor_has_heard_all(node) &&
# scenario: drawn/drawn_operators itself by founding
name: missing_volumes_found_nothing
duration: 6s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: client, count: 2, rate: 10, keys: 5}
faults:
  - {at: 2s, kind: disk_absent, nodes: "n1 n2 n3", for: 2s}
expect: {durability: checked}
