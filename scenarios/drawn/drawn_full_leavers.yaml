# Like `anything`, for a node that leaves while disks are full and it keeps hints. Tombstone GC runs
# all the time, and other faults strike the transfer of the hints.
name: drawn_full_leavers
proves: hints that change hands lose no write and bring no deleted value back
duration: 7s
converge_within: 120s
cluster:
  nodes: 5
  founders: {between: 3..4}
  keyspace: {dw: {one_of: [~, 0]}, n: {between: 2..3}, r: 2, w: {between: 2..n}}
  partitions: {one_of: [2, 8]}
  request_timeout: 200ms
  gossip_interval: {between: 50ms..100ms}
  suspect_after: 400ms
  dead_after: 500ms
  reconnect_after: 50ms
  handoff_interval: {between: 100ms..500ms}
  anti_entropy_interval: {between: 300ms..1s}
  scrub_interval: {one_of: [~, 300ms]}
  store: {sync: always, memtable: 8KiB, table: 8KiB, log_segment: 8KiB, compression: none}
network:
  link: {latency: {low: 100us, high: {between: 200us..10ms}}}
clients:
  - {count: 3, node: any, rate: 80, timeout: 300ms, keys: 200, value_size: 1KiB,
     mix: {set: 8, remove: 1, get: 2}}
faults:
  - {at: 0s, kind: disk, nodes: n3, disk: {capacity: 96KiB, reports_free_space: true}}
  - at: 0s
    kind: disk
    nodes: {one_of: [n1, n2, n1 n2]}
    disk: {capacity: {one_of: [192KiB, 256KiB]}, reports_free_space: true}
  - one_of: [{at: 3s, kind: replace, from: n1, to: n5}, {at: 3s, kind: leave, nodes: n1}]
    weights: [2, 1]
  - repeat: 0..2
    of:
      at: {between: 3s..4500ms}
      <<:
        one_of:
          - {kind: partition, for: {between: 50ms..1s}, groups: [random, rest]}
          - {kind: crash, for: {between: 10ms..500ms}, nodes: random, how: power}
          - {kind: leave, nodes: random}
  - {at: {between: 4s..6800ms}, kind: disk_wipe, for: 50ms, nodes: {one_of: [n2, n4, random]}}
expect:
  activity: measured
