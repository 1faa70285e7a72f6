# A node whose disk has lost something says at once again that it knows all writes, although nobody
# has given them back yet.
#
# Made by dunlin-sim shrink from scenarios/repair/recount_under_load.yaml, seed 1. It failed by
# lost_writes: write #1 to k2 was acknowledged at 3.803640 s and is gone, and nothing superseded it
# proof: case damaged_partition_known
name: forget_own_loss
seed_offset: 31
duration: 4640ms
converge_within: 60s
cluster:
  nodes: 2
  gossip_interval: 100ms
  request_timeout: 200ms
  anti_entropy_interval: 500ms
  store: {memtable: 256, cache: 256}
  keyspace: {dw: 0}
  partitions: 64
disk:
  read_latency: {low: 12800us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 3800ms, client: client1, put: k2}
  - {at: 3900ms, client: client1, remove: k6}
faults:
  - {at: 4600ms, kind: bit_rot, nodes: n2, files: table, bits: 40}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
