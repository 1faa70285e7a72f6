# While n5 is dead, the links of n1 fail and writes miss a replica. Only the next anti-entropy
# session brings them, so no round may end before that.
#
# The bug: A partition's round counts anti-entropy sessions from before it began.
# proof: engine/node/replica/gc/partition_horizon.c
# - waits |= (set->sharing >> place & 1) != 0 && replica->synced_step < begun;
# + waits |= (set->sharing >> place & 1) != 0 && replica->synced_step == 0;
# scenario: itself by lost_writes convergence
name: absent_member_and_a_missed_write
duration: 24s
cluster:
  nodes: 5
  partitions: 8
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 0
  anti_entropy_interval: 3s
  read_repair: false
clients:
  - {name: writer, count: 2, node: any, start: 9s, stop: 16s, rate: 30, distribution: fresh, key_prefix: f, keys: 300, mix: {set: 1}}
  - {name: deleter, count: 1, node: any, rate: 5, keys: 40, mix: {remove: 1}}
faults:
  - {at: 3s, for: 20s, kind: crash, nodes: n5}
  - {at: 10s, for: 5s, kind: flap, from: n1, to: "n2 n3", period: 1200ms}
expect:
  marks: [partition_knowledge_raised]
