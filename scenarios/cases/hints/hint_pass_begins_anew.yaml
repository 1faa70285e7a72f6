# Made by dunlin-sim shrink from scenarios/topology/heirs_and_a_small_cache.yaml, seed 1. It failed
# by convergence: the cluster did not converge within 60.000 s after the last fault: n1 still keeps
# 9 hints: k48 for n5, k6 for n2, k2 for n2, k44 for n2, k48 for n2 and 4 more
# proof: engine/node/repair/hints/handoff_settle.c
# - if (status == STORE_NEED_BLOCK || (status != STORE_OK && is_inherited(node, hint->member)))
# + if (status == STORE_NEED_BLOCK && !is_inherited(node, hint->member))
name: hint_pass_begins_anew
duration: 6s
converge_within: 60s
cluster:
  nodes: 6
  partitions: 16
  keyspace: {n: 5, r: 1, w: 4, dw: 0}
  store: {memtable: 16KiB, cache: 16KiB, block: 512}
clients:
  - {name: client, count: 4, keys: 60}
operations:
  - {at: 3403970823ns, client: client2, node: n3, set: k2, size: 213632}
  - {at: 3489294979ns, client: client1, node: n6, put: k48, size: 130304}
  - {at: 3514510720ns, client: client4, node: n1, set: k6, size: 185472}
  - {at: 3514510720ns, client: client3, node: n5, put: k44, size: 216832}
faults:
  - {at: 1s, kind: crash, nodes: n2, for: 5s}
  - {at: 4s, kind: lose, nodes: n2}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 56
