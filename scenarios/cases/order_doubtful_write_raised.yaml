# A write that waits for its later timestamp takes one along that is in doubt.
#
# Made by dunlin-sim shrink from scenarios/quorums/doubtful_write_stays.yaml, seed 1. It failed by
# write_order: #2 is there under k0, although write #3 came after it: begun at 0.056600 s, when #2
# had ended, and acknowledged at 0.157625 s
name: order_doubtful_write_raised
duration: 60ms
cluster: {clock_bound: 0, nodes: 3, keyspace: {n: 3, r: 1, w: 3}, reconnect_after: 10ms}
clients:
  - {name: durable, count: 1, context: last, request: {w: 1, dw: 2}}
  - {name: other, count: 1}
operations:
  - {at: 10ms, client: durable1, put: k0}
  - {at: 10ms, client: other1, node: n1, set: k0}
  - {at: 56ms, client: other1, set: k0}
faults:
  - at: 10ms
    kind: link
    from: n1
    to: n2
    for: 50ms
    one_way: true
    link: {latency: {low: 100ms}}
  - {at: 10ms, kind: pause, nodes: n3}
  - {at: 20ms, kind: crash, nodes: n3, for: 10ms}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
