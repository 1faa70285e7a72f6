# n2 starts from an old copy of its disk while clients wait for it, and its peers are 20 ms away.
# With r = 1 it could answer alone, but only a peer can tell it that its disk is old. The oracles
# excuse the stale reads of a node on an old disk. Here it has time to meet its peers, so none may
# need that excuse.
name: old_disk_waits_for_its_peers
proves: a restarted node meets its peers before it answers from an old disk
duration: 5s
converge_within: 90s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false}
network: {link: {latency: {low: 20ms}}}
clients:
  - {name: writer, count: 4, rate: 20, start: 1500ms, stop: 2500ms, keys: 5, mix: {set: 1}}
  - {name: reader, count: 8, rate: 100, start: 3400ms, stop: 4s, keys: 5, nodes: n2, mix: {get: 1}}
faults:
  - {at: 1s, for: 200ms, kind: disk_snapshot, nodes: n2}
  - {at: 3s, for: 500ms, kind: disk_rollback, nodes: n2}
expect:
  figures:
    - {figure: stale_reads_excused, at_most: 0}
    - {figure: reads, clients: reader, at_least: 1}
