# All nodes restart without their volumes. They serve nothing, and go on when the volumes return.
# proof: tests/planted/empty_nodes_found_unmarked.patch
name: missing_volumes_found_nothing
duration: 6s
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: client, count: 2, rate: 10, keys: 5}
faults:
  - {at: 2s, kind: disk_absent, nodes: "n1 n2 n3", for: 2s}
expect: {durability: checked}
