# Moves follow each other, and take each other's place, while nodes crash all the time. Keys have
# few copies and quorums are sloppy, so that a hint is often all that is left of a write. Some disks
# are so slow that a move ends while a write waits for a block.
name: moves_and_crashes
proves: no write is lost, whichever move its hint meets when it is delivered
duration: 7s
converge_within: 120s
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {n: {one_of: [1, 2], weights: [2, 1]}, r: 1, w: {between: 1..n}, sloppy: true}
  gossip_interval: {between: 50ms..200ms}
  suspect_after: 400ms
  request_timeout: 1s
  handoff_interval: {between: 100ms..3s}
  anti_entropy_interval: 2s
  store: {one_of: [~, {memtable: 8KiB, cache: 0, block: 1KiB, table: 32KiB}]}
disk: {read_latency: {parts: [{weight: 9, low: 1ms, high: 20ms}, {low: 100ms, high: 700ms}]}}
clients:
  - {count: 12, node: any, failover: false, rate: 200, keys: 300, value_size: 50..200, context: none, mix: {set: 1, put: 1}}
faults:
  - {at: 1s..6s, kind: join, nodes: n5}
  - {one_of: [~, {at: 1s..6s, kind: leave, nodes: n1}]}
  - {repeat: 4..12, of: {at: 1s..6s, kind: reweigh, nodes: random}}
  - {repeat: 4..10, of: {at: 1s..6s, for: 100ms..1500ms, kind: crash, nodes: random}}
  - {repeat: 0..2, of: {at: 1s..6s, for: 300ms..2s, kind: partition, groups: [random, rest]}}
