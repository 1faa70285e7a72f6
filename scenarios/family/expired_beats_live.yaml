# ScyllaDB: of two cells with one timestamp the greater value won, even if it had expired and the
# other had not. A read then gave nothing for a cell that had time left.
# https://github.com/scylladb/scylladb/issues/14182
# Dunlin: an extension is an update of the value that it extends, with a timestamp above all that
# the owner has read. So it wins under a frozen clock, too, against a copy that has expired on the
# other side of a partition. Concurrent values are siblings, and each has its own deadline.
name: expired_beats_live
proves: an expired copy or sibling does not take the place of a live one
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 300ms
  anti_entropy_interval: 300ms
clients:
  - {name: user, keys: 2, context: none}
operations:
  - {at: 1100ms, client: user1, node: n1, set: k0, ttl: 2s, reply: ok}
  - {at: 1200ms, client: user1, node: n1, put: k1, ttl: 1h, reply: ok}
  - {at: 1300ms, client: user1, node: n2, put: k1, ttl: 2s, reply: ok}
  - {at: 2700ms, client: user1, node: n2, expire: k0, ttl: 1h, reply: ok}
  - {at: 7s, client: user1, node: n3, get: k0, reply: value}
  - {at: 7s, client: user1, node: n3, get: k1, reply: value}
  - {at: 11s, client: user1, node: n3, pttl: k0, reply: 3580000..3600000}
  - {at: 11s, client: user1, node: n1, pttl: k1, reply: 3580000..3600000}
faults:
  - {at: 1s, for: 2s, kind: clock_freeze, nodes: all}
  - {at: 1500ms, for: 4s, kind: crash, how: kill, nodes: n3}
