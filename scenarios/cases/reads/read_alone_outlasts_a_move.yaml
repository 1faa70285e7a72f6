# With r: 1, n2 reads its own copy alone, and waits for a slow disk. Meanwhile it leaves, and the
# joint phase gives its reads to n1. So n2 must not answer from that copy, but ask n1.
# proof: engine/node/coordinator/coordinator_get_local.c
# - !still_reads_alone(node, &operation)
# + false
name: read_alone_outlasts_a_move
duration: 4s
cluster:
  limits: {row_cache: 0} # so that reads need the disk
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  partitions: 1
  gossip_interval: 50ms
  store: {sync: always, memtable: 2KiB, compression: none}
disk: {read_latency: {low: 100ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1s, client: client1, node: n2, set: k1, size: 4000}
  - {at: 1500ms, client: client1, node: n2, set: k2, size: 16}
  - {when: {mark: next_phase_proposed, delay: 140ms}, client: client1, node: n2, get: k1}
faults:
  - {at: 2s, kind: leave, nodes: n2}
expect: {activity: off, marks: [read_left_to_others]}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
