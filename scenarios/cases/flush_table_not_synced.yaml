# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: not every owner said what it
# holds
name: flush_table_not_synced
duration: 2130ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
disk:
  write_latency: {low: 6ms}
  sync_latency: {low: 1562500ns}
  read_latency: {low: 100us}
  unsynced: lost
clients:
  - {name: client, count: 1, key_prefix: "c:"}
operations:
  - {at: 1900ms, client: client1, put: "c:9", size: 12032}
faults:
  - {at: 2100ms, kind: crash, nodes: "n1 n2 n3", for: 100ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
