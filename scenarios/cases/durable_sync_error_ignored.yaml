# A sync of the log that failed is taken for one that succeeded.
#
# Made by dunlin-sim shrink from scenarios/disks/failing_disk.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: not every owner
# said what it holds
name: durable_sync_error_ignored
duration: 520ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1}
  restart_after_halt: 200ms
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 1}
operations:
  - {at: 400ms, client: client1, put: k15}
faults:
  - {at: 10ms, kind: disk, nodes: "n1 n2 n3", for: 500ms, disk: {sync_error: 1/4}}
  - {at: 500ms, kind: crash, nodes: "n1 n2 n3", for: 100ms, how: power}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
