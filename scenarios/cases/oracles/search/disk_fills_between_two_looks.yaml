# A small disk fills within milliseconds, so writes that need it fail. The checker must not count
# its node as well until it next looks at all nodes.
# proof: harness/run/watch/run_unjudged.c
# - if (has_grown &&
# + if (false && has_grown &&
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: disk_fills_between_two_looks
duration: 2s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  store: {memtable: 8KiB, table: 4KiB, log_segment: 8KiB, compression: none}
disk: {queue_depth: 4}
clients:
  - {name: client, count: 4, rate: 2000, start: 1010ms, stop: 1100ms, keys: 1000, value_size: 8000,
     mix: {set: 1}}
faults:
  - {at: 500ms, kind: disk, nodes: n1, disk: {capacity: 192KiB, reports_free_space: true}}
expect:
  marks: [write_in_doubt]
