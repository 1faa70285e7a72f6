# ScyllaDB: a node kept a write for an owner and was away while the write was deleted, repaired and
# its tombstone collected. Then it came back and delivered the write: the deleted value was there
# again. https://github.com/scylladb/scylladb/issues/23712
# Dunlin: no tombstone is removed while a member may keep a hint from before it.
name: tombstone_before_hints
proves: a hint that comes late brings nothing back that was deleted
duration: 14s
cluster:
  nodes: 4
  request_timeout: 200ms
  anti_entropy_interval: 300ms
clients:
  - {name: writer, nodes: "n2 n3", rate: 40, start: 2s, stop: 3s, keys: 20, distribution: sequential, mix: {put: 1}}
  - {name: deleter, nodes: "n2 n3", rate: 40, start: 5s, stop: 6s, keys: 20, distribution: sequential, mix: {delete: 1}}
faults:
  - {at: 1s, for: 2500ms, kind: crash, nodes: n1}
  - {at: 3400ms, for: 8s, kind: crash, nodes: n4}
expect:
  figures:
    - {figure: hints_stored, at_least: 1}
