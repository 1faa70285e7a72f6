# ScyllaDB: nodes that were busy answered late, so others kept hints for them and sent these on top
# of the load: five times the writes. Hints that were late themselves were sent again and again, so
# that the receiver never recovered. https://github.com/scylladb/scylladb/issues/7976,
# https://github.com/scylladb/scylladb/issues/7886
# Dunlin: few hints are under way at once, and none is sent again while its link lives.
name: hint_storm
proves: a node behind a slow link gets its hints once, and keeps up
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {w: 1}
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  node_settings:
    - {nodes: n1, datacentre: far}
    - {nodes: "n2 n3", datacentre: near}
network:
  datacentres:
    - {from: near, to: far, shared: false, link: {bandwidth: 30KiB}}
clients:
  - {name: writer, count: 4, nodes: "n2 n3", rate: 20, start: 1s, mix: {set: 1}, value_size: 4KiB}
faults:
  - {at: 2s, for: 6s, kind: crash, nodes: n1}
expect:
  figures:
    - {figure: hints_delivered, at_least: 50}
