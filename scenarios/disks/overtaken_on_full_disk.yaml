# Proves that a write which hears of a newer one, and finds its replica's disk full at the second
# try, ends no node. The writers meet all the time, so many plain writes need a second try, and the
# disks fill up and get space again in turns.
name: overtaken_on_full_disk
proves: a plain write whose second try finds a full disk ends no node
duration: 10s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 1, w: 2, sloppy: false}
  store: {log_segment: 16KiB, memtable: 16KiB}
network:
  link: {latency: {low: 1ms, high: 10ms}}
clients:
  - {count: 20, rate: 600, start: 2s, node: any, keys: 1, value_size: 16..2KiB, mix: {set: 4, remove: 1, get: 1}}
faults:
  - {at: 2s..3s, for: 6s, kind: random, every: 100ms..300ms, lasting: 50ms..200ms, kinds: [disk], disk: {capacity: 4KiB}}
expect:
  marks: [write_repeated, write_meets_full_disk]
