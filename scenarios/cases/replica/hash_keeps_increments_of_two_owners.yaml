# A hash on an ordinary key is stored whole. Its owner comes back with an old copy,
# and must build on what the other replicas tell it.
# proof: engine/node/replica/replica_update.c
# - || bytes_equal(read, *stored))
# + || true)
name: hash_keeps_increments_of_two_owners
duration: 3s
spelling: hashes
cluster:
  nodes: 3
  partitions: 4
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 300ms
  read_repair: false
  keyspace: {sloppy: false}
network: {link: {latency: {low: 1ms, high: 5ms}}}
clients:
  - {count: 6, failover: false, keys: 8, think_time: 1ms..5ms, mix: {incr: 1}}
faults:
  - {at: 500ms, for: 900ms, kind: partition, groups: [n1, n2 n3]}
  - {at: 1700ms, for: 900ms, kind: partition, groups: [n2, n1 n3]}
