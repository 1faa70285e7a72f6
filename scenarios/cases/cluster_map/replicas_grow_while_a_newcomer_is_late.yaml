# n2 and n4 join a single node, so each partition gets a second replica, and n4 comes late. No
# partition may finish its move before all can: nodes have one number of replicas for all
# partitions.
# proof: engine/cluster/map/cluster_map_change.c
# - number_of_owners_changes(&draft)
# + false
# proof: engine/node/reshape.c
# - fewest_owners(map)
# + map->partitions[0].owners.count
name: replicas_grow_while_a_newcomer_is_late
duration: 5s
cluster: {nodes: 4, founders: 1, keyspace: {n: 2, r: 2, w: 2, sloppy: false, dw: 0}, partitions: 8}
clients:
  - {count: 1, nodes: n1, rate: 10, mix: {set: 1}}
faults:
  - {at: 100ms, kind: join, nodes: "n2 n4"}
  - {at: 50ms, kind: partition, groups: [n4, "n1 n2"], for: 4s}
expect: {activity: off, check_each_step: true}
