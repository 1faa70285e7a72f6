# A disk that was closed cleanly is put back to an older state, and no other node is there to tell.
# Its next write to the key must not claim to supersede the one that it has lost.
# proof: case dots_actor_is_member_id
# proof: engine/node/replica/replica_mint.c
# - leave_gap(node, place, object, old_digest);
# + {}
name: dots_old_disk_that_nobody_remembers
duration: 7s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  request_timeout: 200ms
  store: {sync: always}
clients:
  - {name: first, count: 1, context: none}
  - {name: second, count: 1, context: none}
operations:
  - {at: 3s, client: first1, node: n1, put: k0}
  - {at: 6s, client: second1, node: n1, put: k1}
  - {at: 6100ms, client: second1, node: n1, put: k0}
faults:
  - {at: 1s, for: 1s, kind: stop, nodes: n1}
  - {at: 1500ms, for: 500ms, kind: disk_snapshot, nodes: n1}
  - {at: 3100ms, for: 2s, kind: stop, nodes: all}
  - {at: 4s, for: 1100ms, kind: disk_rollback, nodes: n1}
reaches:
  - {figure: writes, at_least: 3}
