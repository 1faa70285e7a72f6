# Proves that a write which is on its way to a later timestamp takes nothing away. The clock of n1
# is nine seconds late, so every write that it takes in meets something newer and needs a second
# round, while other clients write the same keys with and without a context. Disks that are full for
# a while refuse some of the repeats.
name: two_rounds_meet
proves: writes that overtake each other leave what was acknowledged last, and no key loses all
duration: 8s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  node_settings: [{nodes: n1, clock: {offset: -9s}}]
  store: {memtable: 8KiB, table: 8KiB, log_segment: 16KiB}
clients:
  - {count: 8, start: 1s, think_time: {low: 1ms, high: 5ms}, keys: 10, value_size: 16..4KiB, context: fresh, mix: {get: 1, read: 1, set: 4, put: 3}}
faults:
  - {at: 3s, for: 2s, kind: disk, nodes: n2 n3, disk: {capacity: 64KiB}}
expect:
  marks: [write_repeated]
