# ScyllaDB: others kept writes for a node that was leaving, and delivered them to it after it had
# given its data away. It left, and they were lost.
# https://github.com/scylladb/scylladb/issues/20558
# Dunlin: what is kept for a node that leaves goes to those who have its keys next, before they take
# over. Here such hints are the last copies: n4 is down when its keys are written, the other owner
# loses its disk, and n4 is given up.
name: hints_of_a_leaver
proves: writes that others keep for a node that leaves reach the next owners
duration: 12s
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2}
  partitions: 16
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {name: writer, nodes: "n1 n3", rate: 100, start: 3s, stop: 4s, keys: 60, distribution: sequential, mix: {put: 1}}
  - {name: reader, nodes: "n1 n3", rate: 50, start: 10s, keys: 60, mix: {read: 1}}
faults:
  - {at: 1s, for: 11s, kind: crash, nodes: n4}
  - {at: 5s, for: 500ms, kind: disk_wipe, nodes: n2}
  - {at: 7s, kind: lose, nodes: n4}
expect:
  figures:
    - {figure: hints_stored, at_least: 1}
    - {figure: stale_reads, at_most: 0}
