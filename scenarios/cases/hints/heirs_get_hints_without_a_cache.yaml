# Large hints for members that leave are passed on without a cache. If that needed two lookups to
# succeed at once, the readers would evict the first one's block, and the move would wait for them.
# proof: engine/node/repair/hints/handoff_settle.c
# - if (status != STORE_NEED_BLOCK) buffer_deinit(&slot->value);
# + buffer_deinit(&slot->value);
name: heirs_get_hints_without_a_cache
cluster:
  nodes: 5
  keyspace: {n: 3, r: 1, w: 1, sloppy: true, dw: 0}
  partitions: 4
  limits: {inline_value: 64KiB}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 650ms
  store: {log_segment: 256KiB, memtable: 64KiB, cache: 0, block: 256}
  step_cost: 5us
clients:
  - {name: a, count: 4, nodes: n1, keys: 60, value_size: 20000, mix: {set: 1},
     think_time: 50ms, stop: 5s}
  - {name: readers, count: 40, nodes: n1, keys: 60, mix: {get: 1}, think_time: 0, timeout: 5s,
     start: 5500ms}
faults:
  - {at: 1500ms, kind: crash, nodes: "n2 n3 n4", for: 4s}
  - {at: 5500ms, kind: leave, nodes: "n2 n3"}
  - {at: 5500ms, kind: disk, nodes: n1, disk: {read_latency: 20ms}}
duration: 30s
expect:
  activity: off
  marks: [hint_passed_to_heirs]
  figures: [{figure: move_milliseconds_max, at_most: 16s}]
