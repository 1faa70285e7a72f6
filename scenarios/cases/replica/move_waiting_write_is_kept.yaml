# A write that waited for the disk is stored though its partition was dropped meanwhile.
#
# Made by dunlin-sim shrink from scenarios/topology/write_waits_while_key_moves.yaml, seed 11. It
# failed by convergence: the cluster did not converge within 60.000 s after the last fault: n2 keeps
# keys of partition 1 that are not its own any more
# proof: engine/node/replica/replica.c
# - if (has_moved_away(node, &write))
# + if (node->map == 0 && has_moved_away(node, &write))
name: move_waiting_write_is_kept
seed_offset: 4
duration: 3550200us
converge_within: 60s
cluster:
  nodes: 5
  founders: 3
  partitions: 2
  keyspace: {w: 1, sloppy: false, dw: 0}
  gossip_interval: 50ms
  store: {memtable: 1024, cache: 1024}
disk:
  read_latency: {parts: [{weight: 50, low: 100us}, {weight: 1, low: 1s}]}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 11}
operations:
  - {at: 3200ms, client: client1, set: k43}
  - {at: 3540ms, client: client1, set: k43}
faults:
  - {at: 2000400us, kind: join, nodes: "n4 n5"}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: flushes, at_least: 1}
