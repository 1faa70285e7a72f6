# Proves that a write which waits for its replica's disk still learns that it comes late. The clock
# of n1 is nine seconds late and its links are slow, so its SETs come after newer ones that it has
# not heard of. Caches and memtables are so small that most replicas must read the key from the disk
# first, and only then can say that they hold something newer.
name: late_writes_wait
proves: a write that waits for a replica's disk still gets its later timestamp
duration: 6s
cluster:
  forms_first: false
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  node_settings: [{nodes: n1, clock: {offset: -9s}}]
  store: {cache: 4KiB, memtable: 4KiB, table: 8KiB, block: 512, log_segment: 16KiB}
disk: {queue_depth: 4, read_latency: {low: 1ms, high: 5ms}}
clients:
  - {name: here, count: 4, nodes: n1, start: 1s, think_time: {low: 1ms, high: 10ms}, keys: 60, value_size: 100..300, mix: {set: 1}}
  - {name: there, count: 4, nodes: n2 n3, start: 1s, think_time: {low: 1ms, high: 30ms}, keys: 60, value_size: 100..300, mix: {set: 1}}
  - {name: looker, count: 8, start: 1s, think_time: {low: 1ms, high: 3ms}, keys: 60, mix: {get: 1}}
faults:
  - {at: 0s, for: 6s, kind: link, from: n1, to: all, link: {latency: {low: 5ms, high: 30ms}}}
