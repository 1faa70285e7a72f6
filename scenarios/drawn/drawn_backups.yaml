# Like `anything`, for backups with members down. Before each, nodes are cut off, restart, lose
# their disks, or come and go, so that writes lie on few members and in hints.
name: drawn_backups
proves: a backup with members down marks every partition that lacks a write, whatever else is drawn
duration: 8s
converge_within: 120s
cluster:
  nodes: {between: 3..6}
  founders: {one_of: [~, {between: 3..nodes}], weights: [3, 1]}
  keyspace:
    n: {one_of: [2, 3], weights: [1, 3]}
    r: 1
    w: {one_of: [2, {between: 1..n}], weights: [2, 1]}
    dw: {one_of: [0, 2], weights: [3, 1]}
    sloppy: {one_of: [true, false], weights: [3, 1]}
  partitions: 8
  request_timeout: 100ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 200ms
  reconnect_after: 50ms
  handoff_interval: {between: 100ms..3s}
  anti_entropy_interval: {between: 200ms..3s}
  read_repair: false
  store: {sync: {one_of: [interval, always], weights: [3, 1]}}
clients:
  - {count: 4, node: any, rate: 50, timeout: 200ms, keys: 150, mix: {set: 4, delete: 1, put: 1, incr: 1}}
faults:
  - {at: {between: 500ms..2s}, for: {between: 500ms..3s}, kind: partition, groups: ["pick:1 pick:2", rest]}
  - repeat: 1..3
    of:
      at: {between: 1s..5s}
      <<:
        one_of:
          - {kind: partition, for: {between: 200ms..2s}, groups: ["random:2", rest]}
          - {kind: crash, for: {between: 10ms..300ms}, nodes: {one_of: ["pick:2", random]}, how: power}
          - {kind: disk_wipe, for: 50ms, nodes: {one_of: ["pick:2", random]}}
          - {kind: {one_of: [join, leave]}, nodes: random}
          - {kind: clock_step, nodes: random, by: {between: -2s..2s}}
        weights: [2, 3, 2, 2, 1]
  - {at: {between: 2500ms..6s}, for: 2s, kind: crash, nodes: {one_of: ["pick:1", "pick:1 pick:2", random]}}
  - {repeat: 6, of: {at: {between: 3s..7500ms}, kind: backup, nodes: random}}
expect:
  activity: measured
