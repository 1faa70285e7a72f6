# Proves that a node which is started and stopped on a full disk leaves no actor to the next life. A
# loss of power has taken what was not synced, the next life finds no space to note its new actor,
# and is stopped gracefully. The one after it must draw a new one as well: the others are killed
# meanwhile, so that no node remembers, and the same few keys are written on at once. A stop waits
# for space, but no longer than for a request: with some seeds there is none in time.
name: full_disk_stop
proves: a life that a full disk never took note of leaves no actor to the next one
duration: 10s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  hedge_after: 10ms
  request_timeout: {one_of: [100ms, 500ms]}
  gossip_interval: 200ms
  handoff_interval: 2s
  anti_entropy_interval: 3s
  store: {sync: never, memtable: 1MiB, log_segment: 1MiB, log_allocate: false}
clients:
  - {name: writer, count: 6, node: any, rate: 300, start: 1s, keys: 150, context: none, mix: {put: 4, merge: 1}}
faults:
  - {at: 2s, for: 400ms, kind: disk, nodes: "pick:1", disk: {capacity: 1KiB}}
  - {at: 2050ms, for: 50ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 2200ms..2390ms, for: 1ms, kind: stop, nodes: "pick:1"}
  - {at: 2500ms, for: 10ms, kind: crash, nodes: all}
  - {at: 4s, for: 400ms, kind: disk, nodes: "pick:1", disk: {capacity: 1KiB}}
  - {at: 4050ms, for: 50ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 4200ms..4390ms, for: 1ms, kind: stop, nodes: "pick:1"}
  - {at: 4500ms, for: 10ms, kind: crash, nodes: all}
  - {at: 6s, for: 400ms, kind: disk, nodes: "pick:1", disk: {capacity: 1KiB}}
  - {at: 6050ms, for: 50ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 6200ms..6390ms, for: 1ms, kind: stop, nodes: "pick:1"}
  - {at: 6500ms, for: 10ms, kind: crash, nodes: all}
  - {at: 8s, for: 400ms, kind: disk, nodes: "pick:1", disk: {capacity: 1KiB}}
  - {at: 8050ms, for: 50ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 8200ms..8390ms, for: 1ms, kind: stop, nodes: "pick:1"}
  - {at: 8500ms, for: 10ms, kind: crash, nodes: all}
