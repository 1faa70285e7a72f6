# A replica gives a write that was handed to it a time of its own.
#
# Made by dunlin-sim shrink from scenarios/quorums/delayed_writes.yaml, seed 1. It failed by
# write_order: #1 is there under k29, although delete #2 came after it: begun at 3.300731 s, when #1
# had ended, and acknowledged at 3.302462 s
# proof: engine/node/coordinator/coordinator_put_mint.c
# - .may_restamp = write_order_may_restamp(node, request)
# + .may_restamp = true
name: order_minted_anew
duration: 3320ms
converge_within: 60s
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: writer, count: 1}
  - {name: deleter, count: 1}
operations:
  - {at: 100ms, client: writer1, node: n2, set: k29}
  - {at: 3300ms, client: deleter1, remove: k29}
faults:
  - {at: 100ms, kind: partition, groups: [n4, n2]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
