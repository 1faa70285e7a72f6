# Proves that a node which has lost its disk gets its copies back within seconds, so that the next
# loss is survived too. Three disks fail in turn, more than any write was acknowledged by. Nobody
# reads or writes meanwhile: only repair can save the keys.
name: repair_between_losses
proves: lost copies are restored in time, so disks that fail in turn lose nothing
duration: 27s
cluster:
  nodes: {between: 3..5}
  partitions: {one_of: [1, 16, 64]}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
clients:
  - {count: 2, rate: 100, stop: 1s, keys: 1000, mix: {set: 2, put: 1}}
faults:
  - {at: 2s, for: 10ms..500ms, kind: disk_wipe, nodes: "pick:1"}
  - {at: 14s, for: 10ms..500ms, kind: disk_wipe, nodes: "pick:2"}
  - {at: 26s, for: 10ms..500ms, kind: disk_wipe, nodes: "pick:3"}
expect:
  durability: checked
