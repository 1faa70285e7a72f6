# A node knows all writes that were promised to be the last, whether it has them or not.
#
# Made by dunlin-sim shrink from scenarios/expiry/forgotten_when_all_know.yaml, seed 1. It failed by
# replica_monotone: n2 held #1 of k10, and holds neither it nor what superseded it any more, but
# nothing
# proof: engine/node/replica/gc/horizon_progress.c
# - if (last == MEMBER_NONE) learned = horizon_least_promise(node);
# + learned = horizon_least_promise(node);
name: forget_without_exchange
duration: 610ms
converge_within: 90s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 1s
  request_timeout: 250ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
  store:
    sync: interval
    sync_interval: 200ms
    memtable: 16KiB
    block: 1KiB
    table: 32KiB
    log_segment: 16KiB
clients:
  - {name: writer, count: 4, keys: 300}
operations:
  - {at: 100ms, client: writer1, node: n3, put: k10}
  - {at: 600ms, client: writer1, put: k216}
  - {at: 600ms, client: writer1, delete: k292}
faults:
  - {at: 10ms, kind: partition, for: 590ms, groups: ["n2 n5", "n1 n3 n4"]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
