# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# replica_monotone: n3 held #5 of c:8, and holds neither it nor what superseded it any more, but
# #1
# proof: engine/store/read/store_read.c
# - for (uint32_t i = view->frozen_count; found == LOOKUP_UNKNOWN && i-- > 0;)
# + for (uint32_t i = view->frozen_count; found == LOOKUP_UNKNOWN && i-- > 1;)
name: memtable_frozen_forgotten
seed_offset: 29
duration: 1150ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
  partitions: 64
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 6, key_prefix: "c:", keys: 40}
  - {name: plain, count: 2, key_prefix: "p:", keys: 20}
operations:
  - {at: 800ms, client: client1, put: "c:8", size: 960}
  - {at: 800ms, client: client1, put: "c:25", size: 2016}
  - {at: 900ms, client: client1, delete: "c:2"}
  - {at: 900ms, client: client1, delete: "c:14"}
  - {at: 900ms, client: client1, put: "c:8", size: 1328}
  - {at: 1s, client: plain1, set: "p:4", size: 1600}
faults:
  - {at: 1140ms, kind: crash, nodes: "n1 n2 n3", for: 10ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
