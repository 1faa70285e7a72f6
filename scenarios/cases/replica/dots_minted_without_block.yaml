# A put whose object lies in a block that is not in memory starts from nothing, and gives its first
# dots again.
#
# Made by dunlin-sim shrink from scenarios/disks/failing_disk.yaml, seed 1. It failed by
# regular_reads: a read of k26 that began at 2.310000 s gave nothing and missed write #1, which
# had been acknowledged at 0.102319 s
# proof: engine/node/replica/replica_mint.c
# - case STORE_NEED_BLOCK: return MINT_NEEDS_BLOCK;
# + case STORE_NEED_BLOCK: return MINT_DONE;
name: dots_minted_without_block
duration: 2314900us
converge_within: 60s
cluster: {partitions: 64, nodes: 1, store: {sync: always, memtable: 2048, cache: 2048}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 2, context: last}
operations:
  - {at: 100ms, client: client1, put: k26, size: 800}
  - {at: 2300ms, client: client2, delete: k26}
  - {at: 2310ms, client: client1, read: k26}
disk: {read_latency: {low: 100us}, sync_latency: {low: 1ms}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
expect: {marks: [delete_minted, flush_installed, value_table_installed]}
