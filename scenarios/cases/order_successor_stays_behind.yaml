# A plain write takes the place of one that waits for its later timestamp, and does not get that
# timestamp: readers see neither.
#
# Made by dunlin-sim shrink from scenarios/quorums/hidden_writes.yaml, seed 24. It failed by
# regular_reads: a read of k5 that began at 0.560600 s gave #1 and missed write #2, which had been
# acknowledged at 0.556462 s
name: order_successor_stays_behind
duration: 579ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  node_settings:
    - {nodes: n1, clock: {offset: -12s}}
clients:
  - {name: here, count: 2}
  - {name: there, count: 1}
  - {name: looker, count: 1}
operations:
  - {at: 500ms, client: there1, node: n2, set: k5}
  - {at: 511ms, client: here2, node: n1, set: k5}
  - {at: 516ms, client: here1, set: k5}
  - {at: 560ms, client: looker1, node: n2, read: k5}
faults:
  - at: 100ms
    kind: link
    from: n1
    to: "n1 n2 n3"
    for: 500ms
    link: {latency: {low: 5ms, high: 30ms}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
