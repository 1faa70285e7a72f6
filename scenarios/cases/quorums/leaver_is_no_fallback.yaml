# n5 leaves, and is the only fallback that runs. The write must be refused, so that no acknowledged
# write rests on the hint of a node that is about to go.
# proof: engine/node/coordinator/quorum/route.c
# - member_parting(node, quorum->list[i]) != MEMBER_STAYS
# + false
name: leaver_is_no_fallback
duration: 3s
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 1
  gossip_interval: 80ms
clients:
  - {name: writer, count: 1, keys: 1}
operations:
  - {at: 2500ms, client: writer1, node: n2, set: k0}
faults:
  - {at: 1s, kind: stop, nodes: n3}
  - {at: 1200ms, kind: leave, nodes: n5}
  - {at: 2200ms, kind: stop, nodes: "n1 n4"}
expect:
  activity: off
  figures:
    - {figure: writes_refused, at_least: 1}
