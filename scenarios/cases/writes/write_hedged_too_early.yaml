# A SET is hedged, and n1 mints its copy after a later DEL has been answered. That copy must keep
# its timestamp, or the value comes back.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - .may_restamp = write_order_may_restamp(node, request)
# + .may_restamp = true
name: write_hedged_too_early
duration: 300ms
cluster:
  nodes: 4
  hedge_after: 4ms
  request_timeout: 200ms
  keyspace: {sloppy: false, dw: 0}
  partitions: 64
clients: [{name: client, count: 1}]
operations:
  - {at: 100ms, client: client1, node: n4, set: k7}
  - {at: 120ms, client: client1, node: n2, remove: k7}
  - {at: 250ms, client: client1, read: k7}
faults:
  - {at: 99ms, kind: link, from: n4, to: n1, for: 10ms, link: {latency: {low: 60ms}}}
