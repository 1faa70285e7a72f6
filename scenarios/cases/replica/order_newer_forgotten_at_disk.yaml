# A write that waited for its replica's disk does not learn that something newer is there.
#
# Made by dunlin-sim shrink from scenarios/quorums/late_writes_wait.yaml, seed 1. It failed by
# regular_reads: a read of k59 that began at 0.360600 s gave #1 and missed write #3, which had
# been acknowledged at 0.344885 s
# proof: engine/node/replica/replica.c
# - .dot = job->dot,
name: order_newer_forgotten_at_disk
duration: 360636721ns
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  node_settings:
    - {nodes: n1, clock: {offset: -8s}}
  store: {cache: 4KiB, memtable: 4KiB, table: 8KiB, block: 512, log_segment: 16KiB}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: here, count: 1}
  - {name: there, count: 1}
  - {name: looker, count: 1}
operations:
  - {at: 300ms, client: there1, node: n3, set: k59, size: 3248}
  - {at: 317ms, client: there1, set: k52}
  - {at: 317546865ns, client: here1, set: k59}
  - {at: 360ms, client: looker1, get: k59}
faults:
  - at: 0
    kind: link
    from: n1
    to: "n1 n2 n3"
    for: 400ms
    link: {latency: {low: 5ms, high: 30ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
