# Proves that a node goes on counting its dots only when its last life ended cleanly. It is stopped
# cleanly, starts, writes on, and then loses power with what it wrote. The disk then shows the clean
# end, unless the start itself was made durable.
name: clean_stop_dots
proves: no dot is given twice after a clean stop that is followed by a crash
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: interval, sync_interval: 4s, memtable: 64KiB}
clients:
  - {name: writer, count: 3, nodes: "pick:1", rate: 60, start: 1s, keys: 3, context: last, mix: {put: 4, read: 1}}
  - {name: other, count: 1, nodes: "pick:2", rate: 10, start: 1s, keys: 3, mix: {put: 1, read: 2}}
faults:
  - {at: 2s, for: 300ms, kind: stop, nodes: "pick:1"}
  - {at: 3s..3500ms, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 5s, for: 300ms, kind: stop, nodes: "pick:1"}
  - {at: 6s..6500ms, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 8s, for: 300ms, kind: stop, nodes: "pick:1"}
  - {at: 9s..9500ms, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
