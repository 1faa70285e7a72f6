# A node answers a strict read alone with what its log lacks.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads_killed.yaml, seed 2. It failed by
# regular_reads: a read of single:8 that began at 0.090600 s gave nothing and missed write #1,
# which an earlier read had shown at 0.076205 s
# proof: engine/node/coordinator/coordinator_get_local.c
# - bool is_strict = must_hold && place.keyspace->config.strict;
# + bool is_strict = false;
# scenario: quorums/strict_reads_killed by regular_reads
name: read_strict_of_own_memory
duration: 95ms
converge_within: 60s
cluster:
  checks_strict: false
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, strict: true, dw: 0}
  hedge_after: 10ms
  store: {sync: interval, memtable: 64KiB, log_allocate: false}
  partitions: 64
clients:
  - {name: lone, count: 2, key_prefix: "single:"}
operations:
  - {at: 60ms, client: lone2, put: "single:8", size: 6400}
  - {at: 75ms, client: lone1, node: n3, read: "single:8"}
  - {at: 90ms, client: lone1, read: "single:8"}
faults:
  - {at: 60ms, kind: disk, nodes: "n1 n2 n3", for: 40ms, disk: {capacity: 1KiB}}
  - {at: 80ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
