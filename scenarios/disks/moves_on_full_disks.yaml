# Some disks fill up, nodes join or leave, and other faults strike meanwhile. The memtables are so
# small that hints which change hands often wait for a flush.
name: moves_on_full_disks
proves: moves on full disks lose no write, and send no hint again and again
duration: 30s
converge_within: 10m
cluster:
  nodes: 6
  founders: {one_of: [3, 4]}
  partitions: {one_of: [2, 8]}
  anti_entropy_interval: 3s
  handoff_interval: 1s
  keyspace: {one_of: [{n: 3}, {n: 2, r: 2, w: 1}, {dw: 2, pw: 2},
                      {dw: 2, sloppy: false, strict: true}, {linearizable: true}]}
  store: {memtable: 16KiB, log_segment: 16KiB, table: 8KiB}
clients:
  - {count: 4, node: any, rate: 40, keys: 300, value_size: 1KiB, values: random,
     mix: {set: 8, get: 3, remove: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n1,
     disk: {capacity: {between: 120KiB..300KiB}, reports_free_space: true}}
  - {at: 0s, kind: disk, nodes: {one_of: [n2, "n2 n3", "n2 n3 n4", n5]},
     disk: {capacity: {between: 120KiB..300KiB}, reports_free_space: true}}
  - one_of:
      - {at: 8s..14s, kind: join, nodes: "n5 n6"}
      - {at: 8s..14s, kind: replace, from: {one_of: [n1, n3]}, to: n5}
      - {at: 8s..14s, kind: leave, nodes: n1}
  - {at: 2s..14s, for: 1s..8s, kind: short_memory, nodes: random}
  - {at: 3s, for: 24s, kind: random, kinds: [partition, crash, disk_wipe, reweigh, lose],
     every: 3s..9s, lasting: 1s..4s}
  - {at: 22s..28s, kind: audit}
expect: {activity: off}
