# n2 is let into a cluster of one, but the network parts before it can say so: no partition moves to
# it yet. One owner is less than the two copies that are wished for. That does not make n2 the other
# one: n1 would refuse every request, and what n2 acknowledged alone could be lost.
name: newcomer_owns_nothing
proves: a cluster that is smaller than n serves on while a newcomer cannot be reached
duration: 4s
cluster:
  partitions: 64
  nodes: 2
  founders: 1
  keyspace: {n: 2, r: 2, w: 2, sloppy: false}
clients:
  - {count: 2, nodes: n1, node: sticky, failover: false, rate: 50, keys: 20, mix: {set: 1, get: 1}}
faults:
  - {at: 1s, kind: join, nodes: n2}
  - {at: 0s, for: 3s, kind: partition, groups: [n1, n2]}
expect:
  figures:
    - {figure: reads_failed, at_most: 0}
    - {figure: writes_refused, at_most: 0}
