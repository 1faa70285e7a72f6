# Like `anything`, for disks that fill with short-lived keys whose deadlines move all the time.
# Meanwhile nodes are cut off, clocks jump, disks go back, and members come and go.
name: drawn_full_disks
proves: shedding loses no extension and brings no older value back, whatever else is drawn
duration: {between: 5s..8s}
converge_within: 120s
cluster:
  nodes: {between: 2..5}
  founders: {one_of: [~, {between: 2..nodes}], weights: [3, 1]}
  keyspace:
    n: {between: 2..3}
    r: {between: 1..n}
    w: {between: 1..n}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [true, false]}
  node_settings:
    - {one_of: [~, {nodes: all, old_program: true}], weights: [5, 1]}
  partitions: {one_of: [1, 4]}
  request_timeout: {between: 100ms..200ms}
  gossip_interval: {between: 50ms..100ms}
  suspect_after: {between: 200ms..500ms}
  dead_after: {between: 200ms..1s}
  reconnect_after: {between: 10ms..100ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {between: 200ms..1s}
  read_repair: {one_of: [true, false]}
  store: {memtable: 8KiB, table: 4KiB, log_segment: 8KiB, compression: none}
network:
  link: {latency: {low: 100us, high: {between: 200us..10ms}}}
clients:
  - count: 3
    node: any
    rate: {between: 60..120}
    timeout: 300ms
    keys: {between: 40..150}
    value_size: 1KiB..2KiB
    ttl: {one_of: [50ms..500ms, 200ms..2s]}
    mix: {set: 6, expire: 4, persist: {between: 0..1}, get: 3, remove: {between: 0..1}, put: {between: 0..1}}
faults:
  - at: {between: 0s..2s}
    kind: disk
    nodes: {one_of: [random, "random:2", all]}
    disk: {capacity: {one_of: [96KiB, 128KiB, 192KiB]}, reports_free_space: true}
  - {at: {between: 1s..2s}, for: 20ms, kind: upgrade, nodes: all}
  - {repeat: 2, of: {at: {between: 2s..3s}, kind: raise_version}}
  - {at: {between: 500ms..4s}, for: 20ms, kind: disk_snapshot, nodes: random}
  - {at: {between: 2s..5s}, kind: backup, nodes: random}
  - repeat: 1..4
    of:
      at: {between: 1s..5s}
      <<:
        one_of:
          - {kind: partition, for: {between: 200ms..2s}, groups: [random, rest], one_way: {one_of: [~, true]}}
          - {kind: crash, for: {between: 10ms..500ms}, nodes: random, how: {one_of: [kill, power]}}
          - {kind: {one_of: [disk_rollback, disk_wipe]}, for: 50ms, nodes: random}
          - {kind: {one_of: [join, leave]}, nodes: random}
          - {kind: clock_step, nodes: {one_of: [random, all]}, by: {between: -2s..2s}}
        weights: [3, 3, 1, 2, 3]
expect:
  activity: measured
