# n4 dies with hints, and their keys are then deleted. Those tombstones must stay until it is back:
# damage makes every replica forget what it knew, and nothing else would reject the hints.
#
# The bug: A partition collects although a dead member keeps hints of its deleted values.
# proof: engine/node/replica/gc/keepers.c
# - if (list->all.items[i].from <= period)
# + if (list->all.items[i].from <= period &&
# + !node->replica->trust.peers[list->all.items[i].member].is_dead)
# scenario: itself by write_order
name: absent_member_keeps_deleted_values
duration: 17s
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
  store: {memtable: 2KiB, block: 256}
clients:
  - {name: writer, count: 2, nodes: n1, start: 3500ms, stop: 4500ms, rate: 30, keys: 30, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, start: 6s, stop: 8s, rate: 40, keys: 30, mix: {remove: 1}}
  - {name: filler, count: 1, nodes: n2, stop: 11s, rate: 20, key_prefix: f, keys: 100, mix: {set: 1}}
faults:
  - {at: 2500ms, for: 2500ms, kind: partition, groups: ["n1 n4", rest]}
  - {at: 4800ms, for: 11s, kind: crash, nodes: n4}
  - {at: 13s, kind: bit_rot, nodes: "n1 n2 n3", files: table, bits: 3}
  - {at: 13100ms, for: 50ms, kind: crash, nodes: "n1 n2 n3"}
expect:
  marks: [partition_awaits_keeper, partition_watermark_advanced]
