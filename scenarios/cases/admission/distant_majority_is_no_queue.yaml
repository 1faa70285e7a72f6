# Quick local writes are followed by locks, whose majority spans two distant data centres. The nodes
# are idle, so none may answer -BUSY.
# proof: engine/node/coordinator/admission/credit.c
# - max_u64(target, 2 * base + target / 2)
# + target
name: distant_majority_is_no_queue
seed_offset: 152
duration: 11s
cluster:
  nodes: 6
  partitions: 8
  keyspace: {n: {east: 3, west: 3}, r: local, w: local, dw: 0}
  keyspaces: [{name: cas, prefix: "cas:", n: {east: 3, west: 3}, linearizable: true}]
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network: {datacentres: [{from: east, to: west, link: {latency: 130ms}}]}
clients:
  - {name: web, count: 1, nodes: n1, stop: 3s, rate: 50, keys: 1000, mix: {set: 1}}
  - {name: lock, count: 1, nodes: n1, start: 3s, rate: 100, keys: 1000, key_prefix: "cas:", mix: {setnx: 1}}
