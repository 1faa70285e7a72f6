# Settling blind writes keeps the older ones.
# proof: engine/data/object/object_hiding.c
# - sibling_is_older(sibling, &hiders->blind)
# + !sibling_is_older(sibling, &hiders->blind)
name: blind_settle_drops_newest
duration: 200ms
cluster: {nodes: 2, keyspace: {n: 2, r: 2, w: 1, dw: 0}}
network: {link: {messages: [{kinds: write, latency: {low: 30ms}}]}}
clients: [{name: client, count: 2}]
operations:
  - {at: 100ms, client: client1, node: n1, set: k0}
  - {at: 110ms, client: client2, node: n2, set: k0}
  - {at: 180ms, client: client1, read: k0}
