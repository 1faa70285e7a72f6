# A merge of runs takes the oldest entry of a key.
#
# Made by dunlin-sim shrink from scenarios/disks/bit_rot.yaml, seed 1. It failed by compared: n1
# finds that its Merkle tree of partition 17 does not match its entries, although no fault has
# harmed its disk
# proof: engine/store/read/key_heap.c
# - return order < 0 || (order == 0 && left->source < right->source);
# + return order < 0 || (order == 0 && left->source > right->source);
name: compaction_keeps_older
seed_offset: 26
duration: 3301ms
converge_within: 90s
cluster: {partitions: 64,
          nodes: 2, store: {sync: always, memtable: 1, log_segment: 16KiB, cache: 16KiB}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, put: k3}
  - {at: 100ms, client: client1, put: k3, size: 400}
faults:
  - {at: 3300ms, kind: bit_rot, nodes: n2, bits: 20}
disk: {queue_depth: 4,
       write_latency: {low: 50us}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: flushes, at_least: 1}
expect: {marks: [recount_corrects, recount_ended, own_records_damaged]}
