# A write that a newer one had overtaken gets a later timestamp and stays hidden.
#
# Made by dunlin-sim shrink from scenarios/topology/rolling_restart.yaml, seed 1. It failed by
# regular_reads: a read of k78 that began at 0.022174 s gave nothing and missed write #2, which
# had been acknowledged at 0.022173 s
name: order_overtaken_for_good
duration: 25258528ns
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 2s
  store: {memtable: 64KiB, block: 1KiB, table: 64KiB, log_segment: 32KiB}
clients:
  - {name: client, count: 2}
operations:
  - {at: 10ms, client: client2, read: k31}
  - {at: 20247816ns, client: client1, set: k78}
  - {at: 20502874ns, client: client2, set: k78}
  - {at: 22ms, client: client1, read: k78}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
