# A node knows all writes when it has compared with one other owner of a partition.
#
# Made by dunlin-sim shrink from scenarios/expiry/forgotten_when_all_know.yaml, seed 1. It failed by
# replica_monotone: n5 held #2 of k161, and holds neither it nor what superseded it any more, but
# nothing
# proof: engine/node/replica/loss/trust_rules.c
# - if (peer->shares && (*last == MEMBER_NONE || peer->synced_promise.value < least.value)) {
# + if (peer->shares && (*last == MEMBER_NONE || peer->synced_promise.value > least.value)) {
# scenario: expiry/forgotten_when_all_know by check lost_concurrency lost_writes replica_monotone
name: forget_ignores_an_owner
duration: 1320ms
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
  - {at: 750ms, client: writer1, put: k165}
  - {at: 760ms, client: writer1, node: n5, put: k161}
  - {at: 800ms, client: writer1, delete: k39}
faults:
  - {at: 130ms, kind: partition, for: 1190ms, groups: ["n2 n5", "n1 n3 n4"]}
expect: {figures: []}
network: {link: {latency: {low: 5ms}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
seed_offset: 1
