# A node dials back to a member, and a one-way partition hides the reset of that connection. The
# node must give that handshake up when the member dials again.
# proof: engine/node/peers/peer.c
# - peer->dials_back_again ||
# + true ||
name: handshake_is_reset_unnoticed
duration: 7s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0}
  partitions: 4
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 1200ms
  reconnect_after: 100ms
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {connection_timeout: 1s, link: {latency: 20ms}}
clients:
  - {name: writer, count: 1, nodes: n3, start: 2s, rate: 5, mix: {set: 1}}
faults:
  - {at: 1s, kind: crash, nodes: n3, for: 460ms, how: kill}
  - {at: 1530ms, kind: partition, groups: [n3, n2], one_way: true, for: 100ms}
  - {at: 1580ms, kind: cut, from: n2, to: n3}
expect: {marks: [handshake_abandoned]}
