# That a stand-in keeps nothing for an owner counts as an answer that there is nothing.
#
# Made by dunlin-sim shrink from scenarios/quorums/absence_needs_owners.yaml, seed 1. It failed by
# false_absence: a read of k8 that began at 5.700620 s gave nothing, but 2 of its owners hold a
# value that nobody deleted
# proof: engine/node/coordinator/read_round.c
# - bool keeps_nothing = !quorum_round_is_owner(round, slot) && payload.size == 0;
# + bool keeps_nothing = false;
# proof: engine/node/coordinator/read_round.c
# - read_round_has_live_value(node, request);
# + (read_round_has_live_value(node, request) || true);
# scenario: quorums/absence_needs_owners by false_absence
name: read_absent_by_stand_in
duration: 5702ms
converge_within: 60s
cluster: {nodes: 5, store: {sync_interval: 100ms}, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: writer, count: 1, keys: 40}
  - {name: reader, count: 1, keys: 40}
operations:
  - {at: 100ms, client: writer1, set: k8}
  - {at: 5700ms, client: reader1, read: k8}
faults:
  - {at: 5700ms, kind: crash, nodes: "n1 n3 n5"}
expect: {sample_every: 10ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
