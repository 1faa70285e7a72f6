# Like `anything`, for faults that hit the disks of several nodes at once. Some of them harm no
# byte, and some destroy more than any quorum can bear.
name: drawn_losses
proves: intact data is never given up, and a loss is reported, whatever is drawn
duration: {between: 6s..9s}
converge_within: 120s
cluster:
  nodes: {one_of: [1, 3, 5], weights: [1, 4, 3]}
  keyspace:
    one_of:
      - {linearizable: true}
      - {n: 3, r: 2, w: 2, dw: 2, sloppy: {one_of: [true, false]}}
      - {n: 2, r: 1, w: {between: 1..2}}
  partitions: {one_of: [2, 8]}
  request_timeout: 250ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: {between: 200ms..1s}
  restart_after_halt: 200ms
  store:
    sync: {one_of: [always, interval]}
    memtable: {one_of: [4KiB, 16KiB]}
    cache: {one_of: [0, 16KiB]}
    block: {one_of: [256, 4KiB]}
    log_segment: 16KiB
clients:
  - count: 3
    node: any
    rate: {between: 10..30}
    timeout: 500ms
    keys: {one_of: [10, 100]}
    value_size: {one_of: [16..64, 32..2KiB]}
    mix: {set: 4, get: 3, remove: {between: 0..1}}
faults:
  - &loss
    at: {between: 2s..5s}
    nodes: {one_of: [random, all, "random:2"], weights: [1, 1, 2]}
    <<:
      one_of:
        - {kind: disk, for: {between: 100ms..4s}, disk: {read_error: {one_of: [100%, 50%]}}}
        - {kind: disk, for: 1s, disk: {read_error: 100%, write_error: 100%, sync_error: 100%}}
        - {kind: bad_sector, files: {one_of: [table, ~]}}
        - {kind: bit_rot, files: table, bits: {between: 1..8}}
        - {kind: disk_wipe, for: 50ms}
        - {kind: {one_of: [log_missing, log_shortened, log_garbled]}, for: 50ms}
        - {kind: disk_absent, for: {between: 500ms..2s}, period: {between: 10ms..700ms}}
  - {one_of: [~, *loss]}
  - one_of:
      - ~
      - {at: {between: 1s..5s}, for: {between: 50ms..2s}, kind: crash, nodes: random}
      - {at: {between: 3s..6s}, for: 50ms, kind: {one_of: [stop, crash]}, nodes: all}
      - {at: {between: 1s..6s}, for: 50ms, kind: crash, how: power, nodes: all}
      - {at: {between: 1s..5s}, kind: reweigh, nodes: random}
