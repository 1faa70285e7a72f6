# A strict read that was answered while it sent its repairs is answered once more.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads_full_disk.yaml, seed 1. It failed by
# a check of the engine: check failed: (ALLOWED[request->phase] & PHASE(phase)) != 0
# (../engine/node/coordinator/request.c:120)
name: read_answered_twice
duration: 201ms
converge_within: 60s
cluster: {clock_bound: 0, nodes: 6, keyspace: {n: 5, r: 4, strict: true}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 170ms, client: client1, node: n6, put: k30}
  - {at: 200ms, client: client1, node: n5, read: k30}
faults:
  - {at: 170ms, kind: disk, nodes: "n5 n6", disk: {capacity: 64KiB}}
  - {at: 130ms, kind: crash, nodes: "n5 n6", for: 10ms}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
