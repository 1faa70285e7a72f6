# A merge drops the siblings that only the other side has.
#
# Made by dunlin-sim shrink from scenarios/concurrent_writers.yaml, seed 2. It failed by
# lost_concurrency: write #1 to k1 (acknowledged at 0.006215 s) is gone, and #2, whose writer had
# not seen it, is there alone
# proof: engine/data/object/object.c
# - bool superseded = order < 0 ? covers_next(&known_right, sibling->dot) : order > 0 ?
# - covers_next(&known_left, sibling->dot) : false;
# + bool superseded = order < 0 ? covers_next(&known_right, sibling->dot) : order > 0 ?
# + (covers_next(&known_left, sibling->dot) || left->sibling_count > 0) : false;
# scenario: concurrent_writers by lost_concurrency replica_monotone regular_reads
name: merge_drops_concurrent
duration: 34ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, siblings: error, dw: 0}
  anti_entropy_interval: 1s
  store: {memtable: 32KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 2, context: last}
operations:
  - {at: 31ms, client: writer1, put: k1}
  - {at: 31ms, client: writer2, put: k1}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
