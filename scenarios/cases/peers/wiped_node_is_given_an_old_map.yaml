# n1 loses its disk, and starts with the map from the time when n2 was added. By that map it is the
# only replica. It must not say that keys are absent before it has met a member.
# proof: engine/node/peers/gate.c
# - && !has_unchecked_map(node)
name: wiped_node_is_given_an_old_map
duration: 16s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  founders: 1
  partitions: 4
  keyspace: {n: 2, r: 2, w: 2, dw: 2, sloppy: false}
clients:
  - {count: 1, nodes: n1, start: 6s, rate: 20, keys: 10, mix: {set: 1, get: 3}}
faults:
  - {at: 1s, kind: join, nodes: n2}
  - {at: 10s, kind: crash, nodes: n2, for: 4s}
  - {at: 10s, kind: disk_wipe, nodes: n1, for: 200ms}
expect: {marks: [join_begun], figures: [{figure: stale_reads, at_most: 0}]}
