# What was compared with others counts still after one of them has lost its disk.
#
# Made by dunlin-sim shrink from scenarios/disks/copies_that_moved.yaml, seed 2. It failed by
# replica_monotone: n2 held #1 of a72, and holds neither it nor what superseded it any more, but
# nothing
# proof: engine/node/replica/loss/trust.c
# - GENERATION_VOID; forget_promises(trust);
# + GENERATION_VOID;
name: forget_partners_loss
seed_offset: 47
duration: 20410ms
converge_within: 90s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 50ms
  suspect_after: 500ms
  dead_after: 1s
  request_timeout: 50ms
  reconnect_after: 20ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: first, count: 2, key_prefix: a}
operations:
  - {at: 5s, client: first1, put: a72}
  - {at: 5050ms, client: first2, delete: a72}
faults:
  - {at: 5s, kind: partition, for: 100ms, groups: [n1, "n2 n3"]}
  - {at: 5300ms, kind: partition, for: 4s, groups: [n1, "n2 n3"]}
  - {at: 9260ms, kind: partition, for: 3s, groups: [n3, "n1 n2"]}
  - {at: 12260ms, kind: disk_wipe, nodes: n1, for: 100ms}
  - {at: 12260ms, kind: partition, for: 8s, groups: [n2, "n1 n3"]}
expect: {sample_every: 5ms, figures: []}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
