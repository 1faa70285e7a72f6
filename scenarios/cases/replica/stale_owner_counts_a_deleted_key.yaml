# The key's owner is cut off during the first DEL, and no hint brings that. It mints the second DEL,
# and must not count the value that it still holds.
# proof: engine/node/replica/replica_mint.c
# - (mint->deleted.value == 0 ||
# + (true ||
name: stale_owner_counts_a_deleted_key
duration: 4s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  anti_entropy_interval: 0
  handoff_interval: 0
  read_repair: false
clients: [{name: a, count: 1}, {name: b, count: 1}]
operations:
  - {at: 400ms, client: a1, node: n2, setnx: k1}
  - {at: 500ms, client: a1, node: n2, set: k0}
  - {at: 2s, client: a1, node: n2, remove: k0}
  - {at: 3200ms, client: b1, node: n2, remove: k0}
faults:
  - {at: 1s, kind: partition, groups: [n3, rest], for: 2s}
expect: {convergence: off}
