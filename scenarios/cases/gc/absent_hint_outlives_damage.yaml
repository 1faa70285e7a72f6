# All disks rot while n4 is away with hints, and both replicas lose some of the same keys. The hints
# are the last copies then. They must bring those writes back, and no value that was deleted.
# proof: engine/node/replica/gc/keepers.c
# - if (list->all.items[i].from <= period)
# + if (false)
# proof: case absent_member_keeps_the_last_copy
name: absent_hint_outlives_damage
seed_offset: 114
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
  store: {memtable: 2KiB, block: 256}
clients:
  - {name: writer, count: 2, nodes: n1, start: 3500ms, stop: 4500ms, rate: 60, distribution: fresh, key_prefix: f, keys: 100, mix: {set: 1}}
  - {name: deleter, count: 1, nodes: n2, start: 6s, rate: 20, keys: 40, mix: {remove: 1}}
  - {name: reader, count: 1, nodes: "n1 n2 n3", start: 10200ms, rate: 200, key_prefix: f, keys: 100, mix: {get: 1}}
faults:
  - {at: 2500ms, for: 2500ms, kind: partition, groups: ["n1 n4", rest]}
  - {at: 4800ms, for: 9s, kind: crash, nodes: n4}
  - {at: 10s, kind: bit_rot, nodes: "n1 n2 n3", bits: 40, files: table}
  - {at: 10100ms, for: 50ms, kind: crash, nodes: "n1 n2 n3"}
expect:
  marks: [partition_awaits_keeper, partition_watermark_advanced]
