# n3 acknowledges a write and is rolled back before any gossip has told of that incarnation. Its
# peers must remember it from the handshake, so that n3 learns of its loss and answers no read.
# proof: engine/node/peers/greeting.c
# - return is_later ? gossiped : peer->former_incarnation;
# + return gossiped;
name: rollback_after_a_short_incarnation
duration: 4s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  partitions: 1
  gossip_interval: 20s
  suspect_after: 60s
  read_repair: false
  store: {sync: always}
clients:
  - {name: client, count: 1, keys: 1}
operations:
  - {at: 1800ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 2400ms, client: client1, node: n3, get: k0, reply: value}
faults:
  - {at: 1s, kind: disk_snapshot, nodes: n3, for: 10ms}
  - {at: 2s, kind: disk_rollback, nodes: n3, for: 10ms}
