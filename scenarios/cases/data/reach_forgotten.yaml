# A write with a context forgets what the blind writes that it supersedes had taken the place of.
# proof: engine/data/object/object.c
# - return timestamp_earlier(reach, (struct timestamp){write->at.value - 1});
# + return (struct timestamp){reach.value == 1};
# scenario: cases/checker/merge_drops_a_superseded_tombstone by regular_reads
name: reach_forgotten
seed_offset: 25
duration: 2s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  read_repair: false
network: {link: {latency: 1ms..60ms}}
clients:
  - {count: 8, nodes: "n1 n3", node: any, keys: 1, context: last, think_time: 1ms..10ms,
     mix: {put: 3, delete: 2, set: 1, remove: 2, read: 1}}
faults:
  - {at: 500ms, for: 1500ms, kind: partition, groups: [n2, rest]}
expect: {activity: off}
