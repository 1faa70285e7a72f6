# A write that has to come again finds the disk of the owner that minted it full, and is left in
# doubt.
#
# Made by dunlin-sim shrink from scenarios/full_disk_dots.yaml, seed 12. It failed by
# lost_concurrency: write #3 to k18 (acknowledged at 0.073534 s) is gone, and #4, whose writer had
# not seen it, is there alone
name: fault_full_second_try_gives_up
duration: 80280626ns
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {r: 1}
  hedge_after: 10ms
  store: {sync: interval, log_allocate: false}
clients:
  - {name: writer, count: 2}
operations:
  - {at: 50ms, client: writer2, put: k18}
  - {at: 50ms, client: writer1, put: k18}
  - {at: 60ms, client: writer1, merge: k18}
  - {at: 65ms, client: writer2, put: k18}
faults:
  - {at: 50ms, kind: disk, nodes: n1, disk: {capacity: 1KiB}}
  - {at: 80ms, kind: crash, nodes: "n1 n2 n3"}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 4}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 3}
  - {figure: disk_errors, at_least: 1}
