# A node clears away what it got before the partition is its own.
#
# Made by dunlin-sim shrink from scenarios/family/cleanup_while_moving.yaml, seed 1. It failed by
# regular_reads: a read of k45 that began at 1.770600 s gave nothing and missed write #1, which
# had been acknowledged at 0.103750 s
# proof: engine/node/holdings.c
# - if (leftovers_are_released(node, partition))
# + if (true)
# proof: engine/node/holdings.c
# - if (owned && set.self == 0)
# + if (owned && (set.self & set.current) == 0)
# scenario: family/cleanup_while_moving
name: moves_cleaned_away
duration: 1771ms
cluster:
  nodes: 5
  founders: 4
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 16
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 100ms, client: writer1, put: k45}
  - {at: 1770ms, client: reader1, node: n5, read: k45}
faults:
  - {at: 10ms, kind: join, nodes: n5}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
