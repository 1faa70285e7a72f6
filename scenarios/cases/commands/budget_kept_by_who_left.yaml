# A client that leaves while a large value is read for it keeps the room: after some of them nobody
# is given a large value any more.
# proof: engine/node/client/session/session_room.c
# - budget_give(budget, BUDGET_LARGE, session->claimed[BUDGET_LARGE]);
name: budget_kept_by_who_left
duration: 1s
cluster: {nodes: 3, keyspace: {dw: 0}}
network: {link: {messages: [{kinds: read_reply, latency: {low: 50ms}}]}}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1, timeout: 30ms}
operations:
  - {at: 100ms, client: writer1, set: k0, size: 800000}
  - {at: 500ms, client: reader1, node: n1, get: k0}
faults:
  - {at: 520ms, kind: cut, from: reader1, to: n1}
expect: {activity: off}
