# The others collect without n4. Then n1 loses its disk and meets only n4, and both clocks are late.
# By the floor of n4 it would mint writes that the other replicas take for deleted.
#
# The bug: An emptied replica mints by the floor of a member that was away while its partition
# collected.
# proof: engine/node/peers/write_floor.c
# - return has_heard_all;
# + return has_heard_all || node->identity.is_valid;
# scenario: itself by lost_writes
name: absent_member_has_an_old_floor
duration: 14s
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
  - {name: deleter, count: 1, nodes: n2, stop: 9s, rate: 10, keys: 40, mix: {remove: 1}}
  - {name: writer, count: 2, nodes: n1, start: 11s, rate: 20, distribution: fresh, key_prefix: f, keys: 100, mix: {set: 1}}
faults:
  - {at: 3s, for: 7100ms, kind: crash, nodes: n4}
  - {at: 10s, for: 3s, kind: partition, groups: ["n1 n4", rest]}
  - {at: 10s, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 10010ms, kind: clock_step, nodes: "n1 n4", by: -60s}
expect:
  marks: [partition_watermark_advanced, write_refused_for_floor]
