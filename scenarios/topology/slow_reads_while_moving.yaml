# Proves that a write which waits for the disk while its key moves to other nodes is not lost: the
# node that has ceased to own the key hands it over. The stores keep nothing in memory and some
# reads take longer than a request may. Writes through a late clock are repeated, and
# their time runs out there.
name: slow_reads_while_moving
proves: a write that waits for the disk while its key moves goes to the new owners
duration: 6s
cluster:
  nodes: 7
  founders: 4
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  request_timeout: 500ms
  anti_entropy_interval: 2s
  store: {memtable: 8KiB, cache: 0, block: 1KiB, table: 32KiB}
  node_settings: [{nodes: "n2 n5", clock: {offset: -3s}}]
disk: {read_latency: {parts: [{weight: 9, low: 1ms, high: 20ms}, {low: 100ms, high: 700ms}]}}
clients:
  - {name: writer, count: 10, node: any, rate: 150, keys: 300, value_size: 100..300, mix: {set: 3, put: 2, delete: 1, get: 1}}
  - {name: hot, count: 5, node: any, rate: 100, keys: 6, key_prefix: h, value_size: 100..300, mix: {set: 3, remove: 1, get: 1}}
faults:
  - {at: 1s..2s, kind: join, nodes: "n5 n6"}
  - {at: 3s..4s, kind: leave, nodes: "n1 n3"}
  - {at: 5s, kind: join, nodes: n7}
