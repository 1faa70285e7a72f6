# A write that its client has given up still gets a later timestamp.
# proof: engine/node/coordinator/write_order.c
# - link != NULL && !link->may_be_gone
# + true
name: order_client_has_left
duration: 800ms
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}, request_timeout: 2s}
clients: [{name: client, count: 1, timeout: 150ms}]
operations:
  - {at: 100ms, client: client1, node: n1, set: k0}
  - {at: 300ms, client: client1, node: n2, set: k0}
faults:
  - {at: 90ms, kind: link, from: n1, to: "n2 n3", for: 100ms, link: {latency: {low: 400ms}}}
