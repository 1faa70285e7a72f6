# No tombstone asks for promises, and all keys expire after the dead member has told its last time.
# proof: engine/node/replica/gc/partition_horizon.c
# - leaves_out_dead && expiry_lag_milliseconds(node) > 0
# + false
name: absent_member_and_only_expired_keys
duration: 21s
cluster:
  nodes: 6
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 300ms
  anti_entropy_interval: 400ms
  keyspace: {dw: 0}
clients:
  - {count: 1, node: any, start: 6s, stop: 7s, rate: 20, keys: 40, ttl: 200ms..1s, mix: {set: 1}}
faults:
  - {at: 4s, for: 16s, kind: crash, nodes: n6}
