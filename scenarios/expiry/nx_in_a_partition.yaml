# Plain writes of this keyspace need one replica, so both sides of a partition take them. SET NX
# needs most of the owners, which only one side has.
name: nx_in_a_partition
proves: one client wins SET NX, and only one side of a partition can grant it
duration: 12s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients:
  - {name: minority, nodes: n1, keys: 3}
  - {name: majority, count: 2, nodes: n2 n3, keys: 3}
operations:
  - {at: 1500ms, client: minority1, setnx: k0}
  - {at: 1500ms, client: majority1, setnx: k0}
  - {at: 1500ms, client: majority2, setnx: k0}
  - {at: 7s, client: minority1, set: k2, reply: ok}
  - {at: 7s, client: minority1, setnx: k1, reply: UNAVAILABLE}
  - {at: 7s, client: majority1, setnx: k1, reply: ok}
  - {at: 7500ms, client: majority2, setnx: k1, reply: "no"}
  - {at: 11500ms, client: minority1, setnx: k1, reply: "no"}
faults:
  - {at: 2s, for: 6s, kind: partition, groups: [n1 minority, n2 n3 majority]}
expect:
  figures:
    - {figure: writes_declined, at_least: 4, at_most: 4}
