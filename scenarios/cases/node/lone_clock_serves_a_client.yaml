# The clock of n3 is two hours behind from its start. A key that it stored with an hour to live
# would be absent at the others at once.
# proof: engine/node/dispatch/dispatch_submit.c
# - kind == OPERATION_SCAN ? NULL : lone_clock_refusal(node)
# + NULL
name: lone_clock_serves_a_client
duration: 2s
cluster:
  nodes: 3
  node_settings:
    - {nodes: n3, clock: {offset: -2h}}
clients:
  - {name: c, count: 1, keys: 1}
operations:
  - {at: 1s, client: c1, node: n3, set: k0, ttl: 1h}
expect: {activity: off}
