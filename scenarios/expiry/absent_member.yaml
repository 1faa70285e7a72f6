# One of ten nodes is down for most of the run, with hints for another that it cannot deliver.
# Sessions expire and keys are deleted all the while. The oracle `collection` demands that they go
# from the partitions that it does not replicate. Then it returns, and its hints revive nothing.
name: absent_member
proves: a member that is down holds up tombstone GC and expiry only in its own partitions
duration: 26s
cluster:
  nodes: 10
  partitions: 16
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 300ms
  anti_entropy_interval: 400ms
clients:
  - {count: 3, node: any, rate: 20, stop: 9s, keys: 60, mix: {set: 3, remove: 2, get: 1}}
  - {count: 2, node: any, rate: 20, stop: 9s, key_prefix: s, keys: 40, ttl: 200ms..2s,
     mix: {set: 4, expire: 2, get: 1}}
faults:
  - {at: 4s, for: 1500ms, kind: crash, nodes: "pick:1"}
  - {at: 5s, for: 17s, kind: crash, nodes: "pick:2"}
expect:
  durability: checked
  marks: [hints_cleared, partition_watermark_advanced]
