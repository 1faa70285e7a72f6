# One page of the trees is not written to the tables at a flush.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the owners of every key agree, but DBSIZE of all nodes together is 0, and there are 1 keys
# proof: engine/store/memtable/tallies.c
# - memtable_put(table, bytes_of(key, sizeof key), buffer_bytes(&value), false);
# + if (i > 0) memtable_put(table, bytes_of(key, sizeof key), buffer_bytes(&value), false);
name: merkle_tally_not_in_tables
duration: 189ms
converge_within: 60s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: right, count: 1, context: last}
operations:
  - {at: 10ms, client: right1, put: k2, size: 6400}
faults:
  - {at: 188ms, kind: crash, nodes: "n1 n2 n3", for: 1ms, how: kill}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
