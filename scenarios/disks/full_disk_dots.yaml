# Proves that a node gives no dot twice, also when its disk was full: others have a write then that
# its own log never took. All processes are killed before there is space again, so that no node
# remembers the write, and the very same few keys are written on at once.
name: full_disk_dots
proves: a node whose full disk never took what others have gives no dot twice
duration: 10s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  hedge_after: 10ms
  gossip_interval: 200ms
  handoff_interval: 2s
  anti_entropy_interval: 3s
  store: {sync: interval, memtable: 64KiB, log_allocate: false}
clients:
  - {name: writer, count: 6, node: any, rate: 300, start: 1s, keys: 50, context: none, mix: {put: 4, merge: 1}}
faults:
  - {at: 2s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 2020ms..2090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 3s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 3020ms..3090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 4s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 4020ms..4090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 5s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 5020ms..5090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 6s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 6020ms..6090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 7s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 7020ms..7090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 8s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 8020ms..8090ms, for: 10ms, kind: crash, nodes: all}
  - {at: 9s, for: 100ms, kind: disk, nodes: random, disk: {capacity: 1KiB}}
  - {at: 9020ms..9090ms, for: 10ms, kind: crash, nodes: all}
