# The coordinator counts its own write as durable when it is only written.
#
# Made by dunlin-sim shrink from scenarios/disks/durable_writes.yaml, seed 4. It failed by
# lost_writes: write #1 to one:0 was acknowledged at 0.301544 s and is gone, and nothing superseded
# it
# proof: engine/node/coordinator/write_round.c
# - return take(node, request, quorum_round_asked_slot(round, node->self), answer->status, false);
# + return take(node, request, quorum_round_asked_slot(round, node->self), answer->status, true);
# scenario: disks/durable_writes by lost_concurrency lost_writes resurrected_deletes
name: durable_dw_counts_own_write
duration: 314ms
converge_within: 60s
cluster: {nodes: 1, keyspace: {dw: 1}}
disk:
  unsynced: lost
  sync_latency: {low: 60ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: one, count: 1, key_prefix: "one:"}
operations:
  - {at: 300ms, client: one1, put: "one:0"}
faults:
  - {at: 303ms, kind: crash, nodes: n1, how: power}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
