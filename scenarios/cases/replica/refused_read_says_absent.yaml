# A read that a node refuses, because too many wait for its disk, says that there is nothing.
#
# Made by dunlin-sim shrink from scenarios/load/few_at_a_time.yaml, seed 1. It failed by
# false_absence: a read of s:113 that began at 2.740000 s gave nothing, but 1 of its owners hold a
# value that nobody deleted
# proof: engine/node/replica/replica.c
# - refuse_read(node, read, PEER_BUSY, &answer);
# + refuse_read(node, read, PEER_OK, &answer);
name: refused_read_says_absent
seed_offset: 9
duration: 2750ms
cluster:
  nodes: 4
  keyspaces:
    - {name: single, prefix: "s:", n: 1, dw: 0}
  limits: {requests: 1}
  store: {memtable: 2, cache: 0}
  keyspace: {dw: 0}
  partitions: 64
disk: {read_latency: {low: 16ms}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 1, keys: 300}
  - {name: single, count: 1, key_prefix: "s:", keys: 300}
operations:
  - {at: 100ms, client: single1, put: "s:113"}
  - {at: 2730ms, client: client1, set: k117}
  - {at: 2740ms, client: single1, read: "s:113"}
expect: {sample_every: 1562500ns}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
