# Like `anything`, for a scale model of large nodes: Merkle leaves with many keys, a small cache,
# slow reads, and few hints. Sessions then last long, load single values, and wait for each other.
name: drawn_large_leaves
proves: repair of large leaves ends and loses nothing, whatever is drawn
duration: {between: 14s..20s}
converge_within: 20m
cluster:
  nodes: {one_of: [3, 4], weights: [2, 1]}
  keyspace: {dw: {one_of: [~, 0]}, n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  partitions: {one_of: [1, 2], weights: [3, 1]}
  request_timeout: {between: 500ms..1s}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 600ms
  anti_entropy_interval: {between: 300ms..2s}
  scrub_interval: {one_of: [~, 5s], weights: [3, 1]}
  read_repair: {one_of: [true, false]}
  restart_after_halt: 200ms
  node_settings:
    - {one_of: [~, {nodes: random, old_program: true}], weights: [7, 1]}
  store:
    memtable: {one_of: [64KiB, 256KiB]}
    cache: {one_of: [16KiB, 64KiB]}
    block: {one_of: [512, 4KiB]}
    log_segment: 256KiB
  limits:
    hints: {one_of: [0, ~], weights: [3, 1]}
    inline_value: {one_of: [~, 64], weights: [1, 3]}
clients:
  - {preload: true, count: 16, keys: {between: 1400..2400}, value_size: 100..300, values: random}
  - count: 4
    node: any
    start: 3s
    rate: {between: 5..40}
    keys: {one_of: [100, 1400]}
    value_size: 100..300
    mix: {set: 4, get: 1, remove: {between: 0..3}}
  - one_of:
      - ~
      - {count: 2, node: any, rate: 20, key_prefix: u, keys: 100, ttl: 200ms..3s,
         value_size: 100..300, mix: {set: 3, expire: 2, get: 1}}
faults:
  - at: 4s
    for: 10s
    kind: disk
    nodes: {one_of: [all, random]}
    disk: {read_latency: {low: {one_of: [1ms, 10ms, 50ms, 300ms]}}}
  - {at: {between: 3s..6s}, for: {between: 500ms..3s}, kind: partition, groups: [random, rest]}
  - repeat: 0..3
    of:
      at: {between: 4s..13s}
      <<:
        one_of:
          - {kind: crash, nodes: random, how: {one_of: [kill, power]}, for: {between: 50ms..2s}}
          - {kind: bit_rot, nodes: random, files: table, bits: {between: 1..20}}
          - {kind: bad_sector, nodes: random, files: table}
          - {kind: disk, nodes: random, for: 1s, disk: {read_error: {one_of: [100%, 10%]}}}
          - {kind: {one_of: [wrong_tree, disk_wipe]}, nodes: random, for: {between: 50ms..2s}}
          - {kind: {one_of: [relink, reweigh]}, nodes: random}
          - {kind: clock_step, nodes: random, by: {between: -2s..2s}}
          - {kind: keyspaces, cluster: {keyspaces: [{name: other, prefix: k1, n: 2, r: 1, w: 2}]}}
expect: {activity: measured, sample_every: 0}
