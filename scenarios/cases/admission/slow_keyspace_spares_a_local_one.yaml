# The link between two data centres slows down, so nearly all writes are late. The few writes that
# do not need the link must still be admitted.
# proof: engine/node/coordinator/admission/admission_gate.c
# - return (idle & others) != 0 &&
# + return false &&
name: slow_keyspace_spares_a_local_one
seed_offset: 48
duration: 23s
cluster:
  nodes: 6
  partitions: 64
  vnodes: 16
  hedge_after: 200ms
  keyspace: {n: {east: 3, west: 3}, r: local, w: local, dw: 0}
  keyspaces: [{name: orders, prefix: "order:", n: {east: 3, west: 3}, r: local, w: each, dw: 0}]
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
clients:
  - {name: local, count: 12, rate: 20, start: 3s, keys: 3000, mix: {set: 1}}
  - {name: orders, count: 60, rate: 300, start: 1s, key_prefix: "order:", keys: 3000, mix: {set: 1}}
faults: [{at: 3s, for: 20s, kind: link, from: n1..n3, to: n4..n6, link: {latency: 600ms}}]
expect:
  availability: measured
  figures: [{figure: writes_refused, clients: local, at_most: 0}]
