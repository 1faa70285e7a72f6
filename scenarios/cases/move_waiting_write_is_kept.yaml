# A write that waited for the disk is stored though its partition was dropped meanwhile.
#
# Made by dunlin-sim shrink in two turns from scenarios/write_waits_while_key_moves.yaml, seed 11.
# It failed by convergence: the cluster did not converge within 60.000 s after the last fault: n3
# keeps keys of partition 6 that are not its own any more
name: move_waiting_write_is_kept
duration: 4010200us
converge_within: 60s
cluster:
  nodes: 5
  founders: 3
  partitions: 16
  gossip_interval: 50ms
  store: {memtable: 1, cache: 1}
disk: {read_latency: {parts: [{weight: 50, low: 100us}, {weight: 1, low: 1s}]}}
clients:
  - {name: client, count: 30}
operations:
  - {at: 1300ms, client: client1, set: k62}
  - {at: 1500ms, client: client1, set: k17}
  - {at: 1800ms, client: client1, set: k62}
  - {at: 3400ms, client: client1, set: k62}
  - {at: 4s, client: client1, set: k17}
  - {at: 4010ms, client: client1, node: n2, set: k17}
faults:
  - {at: 2s, kind: join, nodes: "n4 n5"}
reaches:
  - {figure: writes, at_least: 6}
  - {figure: flushes, at_least: 1}
seed_offset: 10
