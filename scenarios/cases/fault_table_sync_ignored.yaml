# A table whose sync failed is named in the manifest.
#
# Made by dunlin-sim shrink from scenarios/disks/failing_syncs.yaml, seed 1. It failed by
# lost_concurrency: write #1 to k0 (acknowledged at 5.756983 s) is gone, and #2, whose writer had
# not seen it, is there alone
name: fault_table_sync_ignored
duration: 5762ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 2, context: last}
operations:
  - {at: 5750ms, client: client2, put: k0}
  - {at: 5752ms, client: client1, put: k0}
faults:
  - {at: 100ms, kind: disk, nodes: n1, for: 5700ms, disk: {sync_error: 1/50}}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: disk_errors, at_least: 1}
