# A node that stood still takes the commands in its sockets for new ones.
#
# Made by dunlin-sim shrink from scenarios/quorums/delayed_writes.yaml, seed 1. It failed by
# write_order: #1 is there under k0, although write #2 came after it: begun at 6.790600 s, when #1
# had ended, and acknowledged at 6.791925 s
# proof: engine/node/coordinator/coordinator.c
# - if (standstill_concerns(node, operation->heard))
# + if (standstill_concerns(node, operation->heard) && false)
# scenario: quorums/delayed_writes by write_order
name: order_old_commands_taken
duration: 6800ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 2s
  dead_after: 2s
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: 3s}}
    - {nodes: n2, clock: {offset: -3s}}
network: {connection_timeout: 30s, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1, timeout: 700ms}
  - {name: deleter, count: 1}
operations:
  - {at: 30ms, client: writer1, set: k0}
  - {at: 6790ms, client: deleter1, set: k0}
faults:
  - {at: 20ms, kind: pause, nodes: n1, for: 6780ms}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
