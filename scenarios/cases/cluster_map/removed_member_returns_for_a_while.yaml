# The map forgets a removed member, which then joins again. It has left again by the end.
# proof: engine/cluster/map/cluster_map_draft.c
# - uint32_t at = draft->banned_count++;
# + uint32_t at = draft->banned_count;
# scenario: itself by removed_members
name: removed_member_returns_for_a_while
duration: 9s
cluster: {nodes: 3, partitions: 4, keyspace: {n: 2}}
faults:
  - {at: 100ms, kind: leave, nodes: n3}
  - {at: 4s, kind: join, nodes: n3}
  - {at: 8s, kind: leave, nodes: n3}
expect: {activity: off}
