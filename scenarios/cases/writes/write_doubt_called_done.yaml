# A write that too few replicas acknowledged is reported as done.
#
# Made by dunlin-sim shrink from scenarios/quorums/quorum_counts_copies.yaml, seed 1. It failed by
# lost_writes: write #2 to copies:0 was acknowledged at 0.401144 s and is gone, and nothing
# superseded it
# proof: engine/node/coordinator/write_round.c
# - bool has_changed = request->write.dot.counter != 0; request_move(node, request,
# - REQUEST_ANSWERED); request_fail(node, request, has_changed ? OPERATION_IN_DOUBT :
# - OPERATION_UNAVAILABLE, reason != NULL ? reason : why_in_doubt(node, request));
# + (void)reason; (void)why_in_doubt; write_round_acknowledge(node, request); if (request->kind ==
# + REQUEST_UPDATE) update_complete(node, request, buffer_bytes(&request->context)); else
# + put_complete(node, request);
# scenario: quorums/quorum_counts_copies by lost_concurrency lost_writes
name: write_doubt_called_done
duration: 589ms
converge_within: 60s
cluster: {nodes: 2, request_timeout: 300ms, keyspace: {dw: 0}}
clients:
  - {name: copies, count: 1, key_prefix: "copies:", context: last}
operations:
  - {at: 90ms, client: copies1, put: "copies:0"}
  - {at: 100ms, client: copies1, node: n2, put: "copies:0"}
faults:
  - {at: 100ms, kind: partition, groups: ["n2 copies1", n1]}
  - {at: 588ms, kind: disk_wipe, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
