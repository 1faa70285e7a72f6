# Proves that a cluster keeps to itself and can move. A copy of a node runs beside it, a node of a
# second cluster takes a member's address, and members get other addresses: all founders by their
# files alone, two nodes by the command alone, and all again. A change of weights first makes the
# saved map count.
name: copies_and_moves
proves: a copy or a second cluster never links with a member, and addresses can change
duration: 14s

cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  anti_entropy_interval: 2s

clients:
  - {name: client, count: 3, rate: 20, keys: 50, mix: {get: 2, set: 2, remove: 1}}

faults:
  - {at: 500ms..1500ms, kind: reweigh, nodes: random}
  - {at: 1s..2s, for: 2s, kind: copy, nodes: {one_of: [n1, n2, n3, n4]}}
  - {at: 2s..4s, for: 200ms..1s, kind: move, nodes: all}
  - {at: 5s..9s, kind: join, nodes: n5}
  - {at: 5500ms, for: 1500ms, kind: other_cluster, nodes: n1}
  - {at: 7s..9s, for: 200ms..1s, kind: readdress, nodes: "random:2"}
  - {at: 9s..11s, for: 200ms..1s, kind: move, nodes: all}

reaches:
  - {figure: address_changes, at_least: 6}
  - {figure: impostor_greetings, at_least: 5}
