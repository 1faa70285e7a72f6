# A member with a new disk voids the anti-entropy sessions so far, but not the next one. The run has
# time for one round of sessions, which tombstone GC needs.
# proof: engine/node/peer_dispatch.c
# - trust_void_sessions(replica_trust_to_change(node), member);
# + trust_session_answered(replica_trust_to_change(node), member, 0);
name: first_session_with_a_new_disk_counts
duration: 8s
cluster:
  nodes: 5
  partitions: 8
  gossip_interval: 50ms
  request_timeout: 200ms
  reconnect_after: 20ms
  keyspace: {dw: 0}
  anti_entropy_interval: 4s
clients:
  - {rate: 50, start: 100ms, stop: 400ms, keys: 5, mix: {remove: 1}}
faults:
  - {at: 700ms, for: 50ms, kind: disk_wipe, nodes: n3}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 1}
  marks: [earlier_disk_heard_of]
