# Proves that what a strict read has shown outlives the processes that held it. Disks fill up, so
# that writes lie in memory which no log takes, and all processes are killed before there is space
# again.
name: strict_reads_killed
proves: what a strict read has shown outlives a kill of all processes, also when disks were full
duration: 10s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, strict: true}
  hedge_after: 10ms
  store: {sync: interval, memtable: 64KiB, log_allocate: false}
clients:
  - {name: client, count: 6, node: any, rate: 300, start: 1s, keys: 12, context: last, mix: {read: 3, put: 2, set: 1}}
  - {name: lone, count: 4, node: any, rate: 200, start: 1s, key_prefix: "single:", keys: 12, context: last, mix: {read: 3, put: 2, set: 1}}
faults:
  - {at: 2s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 2020ms..2090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 3s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 3020ms..3090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 4s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 4020ms..4090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 5s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 5020ms..5090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 6s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 6020ms..6090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 7s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 7020ms..7090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 8s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 8020ms..8090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 9s, for: 100ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 9020ms..9090ms, for: 10ms, kind: crash, nodes: all}
