# A read counts the answers behind the first and merges none of them.
#
# Made by dunlin-sim shrink from scenarios/fresh_reads.yaml, seed 1. It failed by regular_reads: a
# read of k2 that began at 0.123746 s gave nothing and missed write #1, which had been
# acknowledged at 0.123145 s
# proof: engine/node/coordinator/read_repair.c
# - merge_differing(node, request, slot, payload, known)
# + READ_IS_MERGED
name: read_reply_not_merged
duration: 124ms
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  gossip_interval: 200ms
  anti_entropy_interval: 15s
  request_timeout: 800ms
  store: {sync: always}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, put: k2}
  - {at: 100ms, client: client1, node: n2, delete: k2}
faults:
  - {at: 100ms, kind: crash, nodes: n2, for: 20ms}
expect: {regular_reads: checked, read_your_writes: checked, monotonic_reads: checked}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
