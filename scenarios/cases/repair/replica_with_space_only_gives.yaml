# With w: 1, the replicas that stay must fetch what the leaving one has. Their disks have a limit,
# but plenty of space, so a session that only gives does not make them ready.
#
# The bug: A replica that has space skips the comparison that it owes for a move. ---
# a/engine/node/repair/anti_entropy_scope.c +++ b/engine/node/repair/anti_entropy_scope.c @@ -63,7
# +63,7 @@ static void collect_trees(struct node *node, uint32_t member) { } static bool
# should_only_give(const struct node *node, const struct exchange *exchange) { - bool gives =
# exchange_terms_is_urgent(&exchange->terms) && replica_lacks_space(node); + bool gives =
# exchange_terms_is_urgent(&exchange->terms); for (uint32_t i = 0; gives && i <
# exchange->trees.count; i++) gives = trust_may_only_give(replica_trust(node),
# partition_of_tree(exchange->trees.items[i]));
# proof: engine/node/repair/anti_entropy_scope.c
# - bool gives = exchange_terms_is_urgent(&exchange->terms) && replica_lacks_space(node);
# + bool gives = exchange_terms_is_urgent(&exchange->terms);
# scenario: itself by handover
name: replica_with_space_only_gives
duration: 6s
cluster:
  nodes: 4
  founders: 3
  partitions: 4
  keyspace: {n: 3, r: 3, w: 1, dw: 0}
  gossip_interval: 100ms
disk: {capacity: 4GiB, reports_free_space: true}
clients:
  - {count: 1, nodes: n2, rate: 20, stop: 2s, mix: {set: 1}}
faults:
  - {at: 2s, kind: replace, from: n1, to: n4}
expect: {marks: [move_ended]}
