# Like `anything`, for counters that are folded all the time: nodes restart often, and the watermark
# moves within a second. Then disks go back, clocks jump, and members come and go.
name: drawn_counters
proves: folding loses no increment and counts none twice, whatever else is drawn
duration: {between: 14s..20s}
converge_within: 120s
cluster:
  nodes: {between: 1..5}
  founders: {one_of: [~, {between: 1..nodes}], weights: [2, 1]}
  keyspace:
    n: {between: 1..3}
    r: {between: 1..n}
    w: {between: 1..n}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [true, false]}
  node_settings:
    - {one_of: [~, {nodes: all, old_program: true}], weights: [3, 1]}
  partitions: {one_of: [1, 4]}
  request_timeout: {between: 100ms..200ms}
  gossip_interval: {between: 50ms..100ms}
  suspect_after: {between: 200ms..500ms}
  dead_after: {between: 200ms..1s}
  reconnect_after: {between: 10ms..100ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {between: 100ms..400ms}
  read_repair: {one_of: [true, false]}
  store: {sync: {one_of: [always, interval]}, memtable: 16KiB, log_segment: 16KiB}
network:
  link: {latency: {low: 100us, high: {between: 200us..10ms}}}
clients:
  - count: 3
    node: any
    rate: {between: 10..30}
    timeout: 300ms
    keys: {between: 1..3}
    ttl: 1h..2h
    mix: {incr: 6, decr: 1, get: 1, expire: {between: 0..2}, persist: {between: 0..1}}
faults:
  - repeat: 15..30
    of:
      at: {between: 300ms..13s}
      for: {between: 10ms..100ms}
      nodes: {one_of: [random, all], weights: [1, 2]}
      <<: {one_of: [{kind: stop}, {kind: crash, how: {one_of: [kill, power]}}]}
  - {at: {between: 2s..4s}, for: 20ms, kind: upgrade, nodes: all}
  - {repeat: 2, of: {at: {between: 4s..6s}, kind: raise_version}}
  - {at: {between: 500ms..8s}, for: 20ms, kind: disk_snapshot, nodes: all}
  - {at: {between: 500ms..8s}, kind: checkpoint, nodes: all}
  - {at: {between: 6s..13s}, kind: backup, nodes: random}
  - repeat: 2..7
    of:
      at: {between: 5s..13s}
      <<:
        one_of:
          - {kind: partition, for: {between: 300ms..3s}, groups: [random, rest], one_way: {one_of: [~, true]}}
          - {kind: pause, for: {between: 300ms..2s}, nodes: random}
          - {kind: {one_of: [disk_rollback, disk_wipe, restore]}, for: 50ms, nodes: {one_of: [random, "random:2"]}}
          - {kind: {one_of: [join, leave, reweigh, lose]}, nodes: random}
          - {kind: clock_step, nodes: {one_of: [random, all]}, by: {between: -10s..10s}}
          - {kind: bit_rot, nodes: random, bits: {between: 1..5}}
        weights: [4, 1, 4, 3, 2, 1]
expect:
  activity: measured
