# Nodes of 0.9 found a new cluster on empty disks, and delete a lock by a ballot below that of an
# absent disk. When the disks return, the checker demanded that reads see the delete.
# proof: harness/judge/claims/claims_copies.c
# - key->reach_of == NULL ? now : key->reach_of->minted_at, now
# + now, now
name: new_cluster_bids_below_an_absent_disk
seed_offset: 5102014
duration: 31227ms
converge_within: 120s
cluster:
  keyspace: {dw: 0, n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
  - {name: locks, prefix: "lock:", linearizable: true}
  - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 4903ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings: [{nodes: all, old_program: true}]
clients:
- {name: locker, count: 1, node: any, rate: 15, timeout: 700ms, key_prefix: "lock:", keys: 6, mix: {set: 2, get: 2, setnx: 1, remove: 1}}
- {name: holder, count: 1, node: any, rate: 10, timeout: 700ms, key_prefix: "lease:", keys: 6, mix: {setnx: 4, cas: 2, delifeq: 1, remove: 1}}
- {name: writer, count: 1, node: any, rate: 8, timeout: 700ms, keys: 12, mix: {set: 4, get: 2, remove: 1}}
- {name: other, count: 1, node: any, rate: 4, timeout: 700ms, key_prefix: "other:", keys: 64, mix: {set: 2, get: 1}}
faults:
- {at: 1s, kind: procedures, how: kill}
expect: {margins: checked}
