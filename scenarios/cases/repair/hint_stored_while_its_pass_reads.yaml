# A pass over hints waits for the disk, and a new hint is stored meanwhile. The pass finds none. If
# it takes that hint for lost, the hint is never delivered, and the node's promise passes over it.
# Few runs meet that moment, so the unit test brings it about.
# proof: engine/node/repair/handoff.c
# - finds_none && !hints_came_during_pass(node, member)
# + finds_none
# unit test: handoff_test
name: hint_stored_while_its_pass_reads
seed_offset: 172
duration: 6s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 4
  request_timeout: 200ms
  hedge_after: 10ms
  gossip_interval: 100ms
  suspect_after: 300ms
  handoff_interval: 100ms
  anti_entropy_interval: 500ms
  read_repair: false
  store: {memtable: 2KiB, cache: 1KiB, block: 512, log_segment: 16KiB}
  limits: {inline_value: 0}
disk: {read_latency: {low: 5ms, high: 40ms}}
clients:
  - {name: a, count: 3, rate: 40, nodes: n1, keys: 1000, distribution: fresh, mix: {set: 1}, stop: 5s}
faults:
  - {at: 1201427us, kind: partition, groups: [n1, n4], for: 2660000us}
  - {at: 2400ms, kind: bit_rot, nodes: "n2 n3", files: table, bits: 5}
  - {at: 3402543us, kind: bit_rot, nodes: "n2 n3", files: table, bits: 5}
  - {at: 1900ms, kind: crash, nodes: n1, when: {mark: hint_came_during_empty_pass}}
expect:
  activity: off
  figures: [{figure: hints_delivered, at_least: 1}]
