# A replica shows a write to readers before its own log has it: a kill takes back what a client has
# seen.
#
# Made by dunlin-sim shrink from scenarios/quorums/shown_stays.yaml, seed 1. It failed by
# regular_reads: a read of k5 that began at 0.736899 s gave #2 and missed write #1, which an earlier
# read had shown at 0.736601 s
name: read_shows_unwritten
duration: 741ms
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}}
disk: {write_latency: {low: 20ms, high: 80ms}, unsynced: lost}
clients:
  - {name: writer, count: 1, context: none}
  - {name: reader, count: 1}
operations:
  - {at: 670ms, client: writer1, put: k5}
  - {at: 670ms, client: reader1, read: k5}
  - {at: 730ms, client: writer1, put: k5}
  - {at: 730ms, client: reader1, node: n1, read: k5}
faults:
  - {at: 673ms, kind: crash, nodes: n1, for: 48ms, how: kill}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
