# A hash on an ordinary key is stored whole. Two nodes that do not reach each other both own it.
# proof: engine/node/consensus/acceptor.c
# - return promises_kept(&acceptor->promises,
# + return true || promises_kept(&acceptor->promises,
name: hash_keeps_increments_of_two_owners
duration: 3s
spelling: hashes
cluster: {nodes: 3, partitions: 4, request_timeout: 300ms, gossip_interval: 100ms, suspect_after: 300ms}
clients:
  - {count: 6, failover: false, keys: 4, think_time: 5ms..20ms, mix: {incr: 4, get: 1}}
faults:
  - {at: 500ms, for: 2s, kind: partition, groups: [n1, n2]}
