# Writes reach one replica and a hint on n4. Then n4 dies and n1 loses its disk, so the hints are
# the last copies. Deletes go on, but the partition must not collect before n4 is back.
#
# The bug: A replica that has lost data counts as cleared without asking dead members for their
# hints.
# proof: engine/node/replica/gc/clearance.c
# - bool *is_asked = memory_allocate_zeroed(node->member_places, sizeof *is_asked);
# + bool *is_asked = memory_allocate_zeroed(node->member_places, sizeof *is_asked); for (uint32_t
# + place = clearance->awaited.count; place-- > 0;) { if
# + (node->replica->trust.peers[clearance->awaited.items[place].member].is_dead)
# + cease_to_await(node, place); }
# scenario: itself by lost_writes
name: absent_member_keeps_the_last_copy
duration: 16s
cluster:
  nodes: 4
  partitions: 8
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 300ms
  anti_entropy_interval: 200ms
clients:
  - {name: writer, count: 2, nodes: n1, start: 3500ms, stop: 4500ms, rate: 60, distribution: fresh, key_prefix: f, keys: 100, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, start: 6s, rate: 10, keys: 40, mix: {remove: 1}}
faults:
  - {at: 2500ms, for: 2500ms, kind: partition, groups: ["n1 n4", rest]}
  - {at: 4800ms, for: 9s, kind: crash, nodes: n4}
  - {at: 4800ms, for: 50ms, kind: disk_wipe, nodes: n1}
expect:
  marks: [hint_stored, hints_cleared]
