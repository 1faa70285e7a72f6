# The tombstones of one keyspace are gone when another keyspace grows, and brings the same owners
# more keys. Just then one of them comes back with a disk from before the deletes.
name: gainer_refuses_ghosts
proves: an owner that gains keys of a partition still refuses old values of those that it had
duration: 6s
cluster:
  nodes: 4
  keyspace: {n: 1}
  keyspaces: [{name: o, prefix: "o:", n: 2, r: 2, w: 2}]
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: maker, key_prefix: "o:", node: any, rate: 100, start: 100ms, stop: 500ms, keys: 20, distribution: sequential, mix: {set: 1}}
  - {name: deleter, key_prefix: "o:", node: any, rate: 100, start: 1s, stop: 1500ms, keys: 20, distribution: sequential, mix: {remove: 1}}
faults:
  - {at: 600ms, for: 50ms, kind: disk_snapshot, nodes: n1}
  - {at: 3500ms, for: 10ms..200ms, kind: disk_rollback, nodes: n1}
  - {at: 3500ms, kind: keyspaces, cluster: {keyspace: {n: 2}}}
expect:
  marks: [value_discarded_as_deleted]
