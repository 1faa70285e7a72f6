# n1 loses a key soon after it has verified the key's leaf. The old verdict must not let a read
# delete the other copies.
# proof: engine/node/replica/scrub/scrub.c
# - hash_mix(waiter, position)
# + position + 1
# proof: engine/node/replica/scrub/scrub.c
# - hash_mix(demand.waiter, position)
# + position + 1
name: wrong_tree_just_after_its_check
duration: 6s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 3, w: 3, sloppy: false, dw: 0}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 50ms
  anti_entropy_interval: 150ms
clients:
  - {name: client, count: 1}
operations:
  - {at: 300ms, client: client1, set: k0}
  - {at: 400ms, client: client1, remove: k1}
  - {at: 2100ms, client: client1, node: n2, get: k0}
  - {at: 2600ms, client: client1, remove: k1}
  - {at: 4600ms, client: client1, node: n2, get: k0}
faults:
  - {at: 2s, kind: wrong_tree, nodes: n1, for: 300ms}
  - {at: 4500ms, kind: wrong_tree, nodes: n1, for: 1s}
expect: {activity: off, marks: [read_disputed, tree_mismatch]}
