# One dead member stops tombstone GC in partitions that it does not replicate.
# proof: engine/node/replica/gc/partition_horizon_state.c
# - return dead > 0 && 2 * dead < members_count(node);
# + return dead > 1 && 2 * dead < members_count(node);
# scenario: expiry/absent_member by collection
name: absent_holds_up_all
duration: 22730825209ns
cluster:
  nodes: 10
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 300ms
  anti_entropy_interval: 400ms
  store: {compression: none, log_segment: 256KiB, memtable: 256, cache: 256, block: 256}
clients:
  - {name: client, count: 3, in_flight: 1365, keys: 60}
  - {name: client_b, count: 2, in_flight: 2048, key_prefix: s, keys: 40}
operations:
  - {at: 5590ms, client: client2, node: n7, set: k44, size: 143}
  - {at: 6052998735ns, client: client_b1, node: n10, set: s13, size: 76720, ttl: 660ms}
faults:
  - {at: 5s, kind: crash, nodes: n6, for: 13730825209ns}
expect: {durability: checked, activity: off, marks: [keeper_has_delivered, hint_removed, hint_sent]}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 37
