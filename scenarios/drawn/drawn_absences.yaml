# Like `anything`, for watermarks of single partitions: a member takes hints and is then away for
# long, while the others collect, lose disks, move partitions and set their clocks.
name: drawn_absences
proves: collecting without an absent member loses no write and revives none, whatever else is drawn
duration: {between: 11s..14s}
converge_within: 120s
cluster:
  nodes: {one_of: [{between: 4..6}, {between: 7..10}], weights: [4, 1]}
  founders: {one_of: [~, {between: 4..nodes}], weights: [3, 1]}
  keyspace:
    n: {one_of: [2, 3]}
    r: {between: 1..n}
    w: {one_of: [2, {between: 1..n}], weights: [2, 1]}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [true, false], weights: [7, 1]}
  keyspaces:
    - {one_of: [~, {name: other, prefix: k1, n: {between: 1..3}, r: 1, w: 1}], weights: [5, 1]}
  node_settings:
    - {one_of: [~, {nodes: all, old_program: true}], weights: [11, 1]}
  partitions: {one_of: [2, 4, 8]}
  request_timeout: {one_of: [{between: 80ms..150ms}, 200ms], weights: [3, 1]}
  gossip_interval: {between: 60ms..100ms}
  suspect_after: {between: 200ms..300ms}
  dead_after: {between: 100ms..300ms}
  reconnect_after: {between: 50ms..200ms}
  handoff_interval: {one_of: [{between: 100ms..400ms}, {between: 1s..3s}]}
  anti_entropy_interval: {between: 150ms..300ms}
  read_repair: {one_of: [true, false]}
  store:
    sync: {one_of: [always, interval]}
    memtable: {one_of: [2KiB, 16KiB]}
    block: {one_of: [~, 256]}
    log_segment: 16KiB
network:
  connection_timeout: {between: 300ms..2s}
  link: {latency: {low: 100us, high: {between: 200us..8ms}}}
disk:
  sync_latency: {one_of: [~, {low: 1ms, high: {between: 2ms..20ms}}]}
clients:
  - count: 4
    node: any
    rate: {between: 4..12}
    timeout: 300ms
    keys: {between: 10..60}
    mix: {one_of: [{set: 3, remove: 2, get: 1}, {put: 3, delete: 2, read: 1}]}
  - name: flow
    count: 4
    node: any
    distribution: fresh
    key_prefix: f
    keys: 150
    rate: 3
    timeout: 300ms
    mix: {set: 1}
  - one_of:
      - ~
      - count: 2
        node: any
        rate: {between: 5..15}
        timeout: 300ms
        key_prefix: u
        keys: {between: 3..20}
        ttl: {one_of: [100ms..1s, 500ms..4s]}
        mix: {set: 3, incr: 3, expire: 3, persist: 1, get: 1}
faults:
  - {at: {between: 100ms..300ms}, for: 20ms, kind: upgrade, nodes: all}
  - {at: {between: 700ms..3s}, kind: raise_version}
  - {one_of: [~, {at: {between: 1s..6s}, for: 20ms, kind: disk_snapshot, nodes: random}]}
  - {one_of: [~, {at: {between: 1s..6s}, kind: checkpoint, nodes: all}]}
  # The second one takes hints, and is away before it can deliver them.
  - one_of:
      - {at: 2s, for: {between: 900ms..1200ms}, kind: crash, nodes: {one_of: ["pick:3", "pick:3 pick:4"]}}
      - {at: 2s, for: {between: 900ms..1200ms}, kind: partition, groups: ["pick:1 pick:2", rest]}
  - at: {between: 2700ms..2900ms}
    for: {between: 3s..8s}
    <<:
      one_of:
        - {kind: {one_of: [crash, pause]}, nodes: "pick:2"}
        - {kind: partition, groups: ["pick:2", rest]}
  # The minter of those writes loses them, at once or later, and may then meet only the absent one.
  - one_of:
      - ~
      - at: {one_of: [{between: 2700ms..2900ms}, {between: 3s..9s}]}
        for: 50ms
        nodes: "pick:1"
        <<: {one_of: [{kind: disk_wipe}, {kind: crash, how: power}, {kind: restore}]}
  - one_of:
      - ~
      - some_of:
          - {at: 7s, kind: clock_step, nodes: "pick:1 pick:2", by: {one_of: [-10s, -30h]}}
          - {at: 7s, for: 50ms, kind: disk_wipe, nodes: "pick:1"}
          - {at: 7s, for: {between: 500ms..2s}, kind: partition, groups: ["pick:1 pick:2", rest]}
    weights: [2, 1]
  # Every replica loses its disk, at once or while it fills another; or every one is damaged.
  - one_of:
      - ~
      - repeat: 2..3
        of: {at: {between: 7s..7300ms}, for: 50ms, kind: disk_wipe, nodes: {one_of: ["pick:1", "pick:3", "pick:4", "pick:1 pick:3"]}}
      - {at: {between: 6s..9s}, kind: bit_rot, nodes: all, files: table, bits: {between: 5..40}}
    weights: [6, 1, 1]
  - {one_of: [~, {at: {between: 3s..11s}, kind: backup, nodes: random}]}
  - repeat: 0..4
    of:
      at: {one_of: [{between: 1s..3s}, {between: 5s..10s}], weights: [1, 4]}
      <<:
        one_of:
          - {kind: partition, for: {between: 300ms..3s}, groups: [{one_of: [random, "random:2"]}, rest], one_way: {one_of: [~, true]}}
          - {kind: {one_of: [pause, crash]}, for: {between: 50ms..3s}, nodes: random}
          - {kind: {one_of: [disk_rollback, disk_wipe, restore]}, for: 50ms, nodes: random}
          - {kind: {one_of: [join, leave, reweigh, lose]}, nodes: {one_of: [random, "pick:2"]}}
          - {kind: keyspaces, cluster: {keyspace: {one_of: [{n: {between: 2..4}, r: 2, w: 2}, {n: 1, r: 1, w: 1}]}}}
          - {kind: clock_step, nodes: random, by: {one_of: [{between: -10s..10s}, {between: -72h..72h}]}}
          - {kind: bit_rot, nodes: random, bits: {between: 1..5}}
        weights: [3, 3, 4, 4, 1, 2, 3]
expect:
  activity: measured
