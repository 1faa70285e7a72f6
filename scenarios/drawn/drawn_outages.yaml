# Like `anything`, for shedding: keys expire and are extended while a member is dead or cut off,
# clocks differ, and the others restart, lose disks or give the member up.
name: drawn_outages
proves: shedding without an absent member loses no extension and revives no value, whatever is drawn
duration: {one_of: [{between: 10s..14s}, 24s]}
converge_within: 120s
cluster:
  nodes: {one_of: [3, {between: 4..6}], weights: [2, 1]}
  founders: {one_of: [~, {between: 3..nodes}]}
  keyspace:
    n: {one_of: [3, 2], weights: [3, 1]}
    r: {between: 1..n}
    w: {between: 1..2}
    dw: {one_of: [~, 0]}
    sloppy: {one_of: [true, false], weights: [5, 1]}
  node_settings:
    - {one_of: [~, {nodes: random, clock: {offset: {between: -3s..3s}}}]}
  partitions: {one_of: [2, 8]}
  request_timeout: {one_of: [{between: 80ms..120ms}, 200ms]}
  gossip_interval: {between: 60ms..100ms}
  suspect_after: {between: 200ms..300ms}
  dead_after: {between: 100ms..300ms}
  reconnect_after: {between: 50ms..200ms}
  handoff_interval: {between: 100ms..1s}
  anti_entropy_interval: {between: 150ms..250ms}
  store:
    sync: {one_of: [always, interval]}
    memtable: {one_of: [4KiB, 64KiB]}
    cache: {one_of: [~, 16KiB]}
    log_segment: 64KiB
clients:
  - count: 4
    node: any
    rate: {between: 10..40}
    timeout: 300ms
    keys: {one_of: [{between: 5..30}, {between: 30..300}]}
    value_size: {one_of: [16..64, 32..2KiB]}
    ttl: {one_of: [50ms..500ms, 500ms..3s]}
    mix:
      one_of:
        - {set: 1}
        - {set: 4, expire: 4, persist: {between: 0..1}, remove: {between: 0..1}, get: 3}
        - {set: 3, put: 2, reset: 1, keepttl: 1, getex: 2, setnx: 1, get: 2, read: 1}
faults:
  - at: {between: 1s..2s}
    for: {one_of: [{between: 2s..6s}, 30s]}
    <<:
      one_of:
        - {kind: {one_of: [crash, pause]}, nodes: "pick:1"}
        - {kind: partition, groups: ["pick:1", rest]}
  - {one_of: [~, {at: {between: 3s..11s}, kind: backup, nodes: random}], weights: [3, 1]}
  - repeat: 0..2
    of:
      at: {between: 2s..8s}
      <<:
        one_of:
          - {kind: crash, how: {one_of: [kill, power]}, for: {between: 50ms..1s}, nodes: random}
          - {kind: disk_wipe, for: 50ms, nodes: random}
          - {kind: {one_of: [join, lose, leave]}, nodes: {one_of: [random, "pick:1"]}}
          - {kind: clock_step, nodes: random, by: {between: -5s..5s}}
          - {kind: bit_rot, nodes: random, bits: {between: 1..5}}
        weights: [3, 1, 3, 2, 1]
expect:
  activity: measured
