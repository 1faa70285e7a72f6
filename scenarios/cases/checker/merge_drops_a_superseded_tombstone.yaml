# A merge drops a tombstone whose successor is there already. That is no early tombstone GC.
# proof: harness/judge/claims/claims_watermark.c
# - return tombstone->version->is_superseded;
# + return false;
name: merge_drops_a_superseded_tombstone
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
