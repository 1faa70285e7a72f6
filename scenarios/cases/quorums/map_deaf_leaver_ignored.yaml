# Made by dunlin-sim shrink from scenarios/topology/leaver_reads_alone.yaml, seed 2. It failed by
# regular_reads: a read of k0 that began at 3.474600 s gave nothing and missed write #1, which had
# been acknowledged at 3.471865 s
#
# The bug: A member that leaves is not waited for when it is cut off, though it may answer alone.
# proof: engine/cluster/move_quorum.c
# - if (!counts(member) || (state->is_down && !is_needed))
# + if (!counts(member) || (state->is_down && (map_member_leaves(member) || !is_needed)))
# proof: engine/cluster/move_quorum.c
# - bool is_unaware = counts(&map->members[member]) && !members[member].has_map;
# + bool is_unaware = !map_member_leaves(&map->members[member]) && counts(&map->members[member]) &&
# + !members[member].has_map;
# proof: engine/node/replica/loss/trust_rules.c
# - MARK_IF(trust, has_dead_leaver(trust, set), LEAVER_NOT_SPARED);
# + MARK_IF(trust, has_dead_leaver(trust, set), LEAVER_NOT_SPARED); if (has_dead_leaver(trust, set))
# + lost |= places_of(trust, set, MEMBER_LEAVES);
# proof: engine/node/replica/readiness.c
# - uint32_t count = find_silent_leaver(node) != MEMBER_NONE;
# + uint32_t count = 0;
# scenario: topology/leaver_reads_alone topology/leaver_writes_alone by regular_reads lost_writes
name: map_deaf_leaver_ignored
duration: 3484ms
cluster: {nodes: 2, keyspace: {r: 1, w: 3, sloppy: false, dw: 0}, suspect_after: 500ms}
clients:
  - {name: far, count: 1}
  - {name: near, count: 1}
operations:
  - {at: 3470ms, client: near1, put: k0}
  - {at: 3474ms, client: far1, read: k0}
faults:
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 700ms, kind: partition, groups: ["n1 far1", n2]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: reads, at_least: 2}
