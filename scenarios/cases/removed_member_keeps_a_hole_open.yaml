# A peer still has notes about a removed member. They are no news, or each session would void the
# one before, and the hole of n1 would never close.
# proof: engine/node/replica/loss/holes.c
# - note.member != stranger &&
# +
name: removed_member_keeps_a_hole_open
seed_offset: 442
edition: 2
duration: 29939ms
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: true}
  keyspaces:
  - {name: locks, prefix: "lock:", linearizable: true}
  - {name: other, prefix: "other:", n: 2, r: 1, w: 2}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 3670ms
  restart_after_halt: 200ms
  nodes: 5
  founders: 5
  node_settings: [{nodes: all, old_program: true, old_version: 11}]
clients:
- {name: locker, count: 1, node: any, rate: 15, timeout: 700ms,
   key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
- {name: writer, count: 1, node: any, rate: 8, timeout: 700ms,
   keys: 12, mix: {set: 4, get: 2, remove: 1}}
- {name: other, count: 1, node: any, rate: 4, timeout: 700ms,
   key_prefix: "other:", keys: 8, mix: {set: 2, get: 1}}
faults:
- {at: 1s, kind: procedures, how: power}
expect: {margins: checked}
