# The coordinator does not wait for DW.
#
# Made by dunlin-sim shrink from scenarios/disks/durable_writes.yaml, seed 6. It failed by
# lost_concurrency: write #2 to one:1 (acknowledged at 0.203074 s) is gone, and #1, whose writer
# had not seen it, is there alone
# proof: engine/node/coordinator/quorum/quorum_round.c
# - return meet_dw(round, synced, has_own);
# + return true;
name: durable_dw_ignored
duration: 241ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {w: 1, dw: 1}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: one, count: 2, key_prefix: "one:"}
operations:
  - {at: 200ms, client: one2, put: "one:1"}
  - {at: 200ms, client: one1, put: "one:1"}
faults:
  - {at: 240ms, kind: crash, nodes: "n1 n2", how: power}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: restarts, at_least: 2}
