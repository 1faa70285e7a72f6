name: all_disks_fail_briefly
proves: when every disk refuses reads for a while, no data is given up
duration: 7s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2}
  store: {memtable: 16KiB, cache: 0}
clients:
  - {count: 2, rate: 100, keys: 500, mix: {get: 1, set: 1}}
faults:
  - {at: 4s, for: 2s, kind: disk, nodes: all, disk: {read_error: 100%}}
expect: {marks: [block_unreadable, block_readable_again]}
