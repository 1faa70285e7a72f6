# A copy is made of the disk of a process that was killed, and comes back after a loss of power. So
# the node draws a new actor at once. It must still hear from the others that its disk is an old
# copy, and count towards no read before it has compared what it has.
name: disk_rolled_back_after_a_crash
proves: reads do not count a node whose disk is an old copy that was never closed
duration: 10s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
clients:
  - {name: writer, count: 2, rate: 80, start: 500ms, stop: 3s, keys: 100, mix: {set: 1}}
  - {name: reader, count: 4, rate: 100, start: 4s, keys: 100, mix: {read: 1}}
faults:
  - {at: 1s, for: 200ms, kind: disk_snapshot, nodes: n2}
  - {at: 4s, for: 5s, kind: pause, nodes: n3}
  - {at: 4500ms, for: 500ms, kind: disk_rollback, nodes: n2}
