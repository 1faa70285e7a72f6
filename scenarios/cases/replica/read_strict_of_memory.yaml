# A replica counts among the copies of a strict read although its log lacks what it shows.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads_killed.yaml, seed 1. It failed by
# regular_reads: a read of k8 that began at 0.088600 s gave nothing and missed write #1, which an
# earlier read had shown at 0.071815 s
# proof: engine/node/replica/replica.c
# - replica_may_lose(node, place)
# + false
name: read_strict_of_memory
duration: 89ms
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, strict: true, dw: 0}
  hedge_after: 10ms
  store: {sync: interval, memtable: 64KiB, log_allocate: false}
clients:
  - {name: client, count: 2}
operations:
  - {at: 50ms, client: client1, put: k8, size: 6400}
  - {at: 70ms, client: client2, read: k8}
  - {at: 88ms, client: client1, read: k8}
faults:
  - {at: 50ms, kind: disk, nodes: "n1 n2 n3", for: 40ms, disk: {capacity: 1KiB}}
  - {at: 73ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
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
