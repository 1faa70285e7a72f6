# ScyllaDB: a node was replaced, and others went on telling each other about it. One of them took it
# for a member again, with all its tokens. https://github.com/scylladb/scylladb/issues/14991
# Dunlin: the map names the members, and a removed name never comes back. Else its disk would bring
# back what was deleted since.
name: ghost_of_a_removed_node
proves: a node that was removed is refused for ever, and so is what its disk still has
duration: 16s
cluster:
  nodes: 4
  request_timeout: 200ms
  suspect_after: 500ms
  dead_after: 500ms
  anti_entropy_interval: 300ms
clients:
  - {name: writer, nodes: n2, rate: 60, start: 1s, stop: 2s, keys: 30, distribution: sequential, mix: {put: 1}}
  - {name: deleter, nodes: n2, rate: 60, start: 6s, stop: 7s, keys: 30, distribution: sequential, mix: {delete: 1}}
  - {name: reader, nodes: "n1 n2 n3", node: any, rate: 60, start: 11s, keys: 30, mix: {read: 1}}
faults:
  - {at: 2500ms, for: 7500ms, kind: crash, nodes: n4}
  - {at: 3500ms, kind: leave, nodes: n4}
  - {at: 10500ms, kind: join, nodes: n4}
