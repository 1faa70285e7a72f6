# A write that waits for its later timestamp takes an answered one along.
#
# Made by dunlin-sim shrink from scenarios/quorums/answered_write_stays.yaml, seed 1. It failed by
# lost_concurrency: write #3 to k0 (acknowledged at 0.051865 s) is gone, and #2, whose writer had
# not seen it, is there alone
name: order_answered_write_raised
duration: 56ms
cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1}}
clients:
  - {name: durable, count: 1, request: {dw: 2}}
  - {name: quick, count: 1}
  - {name: other, count: 1}
operations:
  - {at: 40ms, client: durable1, put: k0}
  - {at: 46ms, client: quick1, node: n1, set: k0}
  - {at: 50ms, client: other1, put: k0}
faults:
  - {at: 40ms, kind: link, from: n1, to: "n2 n3", for: 10ms, link: {latency: {low: 30ms}}}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
